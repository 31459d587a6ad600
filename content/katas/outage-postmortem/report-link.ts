/** Tells whether two links lead to one report, by their spelling alone: the site never fetches them. Pure. */
import type { Incident } from './incident.ts';

/** The Wayback Machine and archive.today put a date before the original address, whose scheme is optional. */
const archived =
  /^(?:(?:web\.|wayback\.)?archive\.org\/web|archive\.(?:today|ph|is))\/(?:(?:[\d*][\d*.-]*(?:[a-z]{2}_)?|newest|oldest)\/)?(?:https?:\/+)?([^/]+\..+)$/i;

/** Other parameters stay, because some sites name a page by one. */
const tracking =
  /^(?:utm_.*|mc_[ce]id|_hs.*|_g[al]|(?:fb|g|d|y|tw)clid|msclkid|igshid|mkt_tok|ref|ref_src|source|trk|usp)$/i;

const hostOf = ({ host }: URL): string => host.replace(/^www\./, '').replace(/\.$/, '');

function unwrapped(url: URL): URL {
  const inner = archived.exec(`${hostOf(url)}${url.pathname}`)?.[1];
  const original = inner && URL.parse(`https://${inner}${url.search}${url.hash}`);
  return original ? unwrapped(original) : url;
}

/** An escaped letter is that letter, and an escape's case means nothing (RFC 3986, section 6.2.2). */
const unescaped = (path: string): string =>
  path.replaceAll(/%[\da-f]{2}/gi, (escape) => {
    const character = String.fromCodePoint(Number.parseInt(escape.slice(1), 16));
    return /[\w.~-]/.test(character) ? character : escape.toUpperCase();
  });

interface Address {
  host: string;
  path: string;
  query: string;
}

function normalised(link: string): Address {
  const url = unwrapped(new URL(link));
  // A single-page site names its pages in the fragment.
  const route = /^#[/!]/.test(url.hash) ? url.hash.slice(2) : '';
  const path = unescaped(`${url.pathname}/${route}`).split('/').filter(Boolean).join('/');
  const query = new URLSearchParams([...url.searchParams].filter(([name]) => !tracking.test(name)));
  query.sort();
  // Archives often spell out the port of plain HTTP.
  return { host: hostOf(url).replace(/:80$/, ''), path, query: query.toString() };
}

function isSame(one: Address, other: Address): boolean {
  // If a path alone leads to a report, no parameter makes it another.
  const pathSuffices = one.path !== '' && (one.query === '' || other.query === '');
  return one.host === other.host && one.path === other.path && (pathSuffices || one.query === other.query);
}

/** An incident of any kind, with the addresses of its report. */
export interface Linked {
  slug: string;
  links: readonly string[];
}

export const linkedOf = ({ slug, url, sources }: Incident): Linked => ({
  slug,
  links: [url, ...sources.flatMap((source) => source.url ?? [])],
});

/** Matches the incidents that have this link. Throws unless all links are valid URLs. */
export function hasLink(link: string): (incident: Pick<Linked, 'links'>) => boolean {
  const wanted = normalised(link);
  return ({ links }) => links.some((other) => isSame(normalised(other), wanted));
}
