/** Finds the link inside that of an archive, a mail filter, a translator or a redirect. Pure. */

/** The Wayback Machine and archive.today put a date before the original address, whose scheme is optional. */
const archived =
  /^(?:(?:web\.|wayback\.)?archive\.org\/web|archive\.(?:today|ph|is))\/(?:(?:[\d*][\d*.-]*(?:[a-z]{2}_)?|newest|oldest)\/)?(?:https?:\/+)?([^/]+\..+)$/i;

/** These services carry the original address in a parameter. */
const redirects = [
  /^[^/]+\.safelinks\.protection\.(?:outlook\.com|office365\.us)\//,
  /^google\.[a-z.]+\/url$/,
  /^translate\.google\.[a-z.]+\//,
  /^lm?\.facebook\.com\/l\.php$/,
];

export const hostOf = ({ host }: URL): string => host.replace(/^www\./, '').replace(/\.$/, '');

/** Unlike `decodeURIComponent`, this lets a broken escape stand. */
const decoded = (text: string): string => new URLSearchParams(`text=${text}`).get('text')!;

/** A link in a parameter or in the path. On an unknown site, it may or may not be where `url` leads. */
export function carriedBy(url: URL): URL | null {
  const path = decoded(url.pathname);
  const links = [...url.searchParams.values(), path].flatMap((text) => /https?:\/\/.+/i.exec(text)?.[0] ?? []);
  return URL.parse(links[0] ?? '');
}

/** Google Translate writes a host's dots as hyphens, and doubles its hyphens. */
function untranslated({ host, pathname, search, hash }: URL): string {
  const original = host.split('.')[0]!.replaceAll(/--?/g, (hyphens) => (hyphens === '-' ? '.' : '-'));
  return `https://${original}${pathname}${search}${hash}`;
}

/** Proofpoint's second format has escapes of its own. Its third sets the link between underscores, with * for #. */
function undefended({ href, searchParams }: URL): string {
  const third = /\/v3\/__(.+?)__;/.exec(href)?.[1];
  if (third) return href.includes('__;Iw!') ? third.replace('*', '#') : third;
  const escaped = (searchParams.get('u') ?? '').replaceAll('-', '%').replaceAll('_', '/');
  return decoded(escaped);
}

function originalOf(url: URL): URL | null {
  const page = `${hostOf(url)}${url.pathname}`;
  if (redirects.some((redirect) => redirect.test(page))) return carriedBy(url);
  if (url.host.endsWith('.translate.goog')) return URL.parse(untranslated(url));
  if (/^urldefense\.(?:proofpoint\.)?com$/.test(url.host)) return URL.parse(undefended(url));
  const inner = archived.exec(page)?.[1];
  return inner ? URL.parse(`https://${inner}${url.search}${url.hash}`) : null;
}

/** Removes every wrapper of a known service. */
export function unwrapped(url: URL): URL {
  const original = originalOf(url);
  return original ? unwrapped(original) : url;
}
