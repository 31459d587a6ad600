/** Tells whether two links lead to one report, by their spelling alone: the site never fetches them. Pure. */
import type { Incident } from './incident.ts';
import { carriedBy, hostOf, unwrapped } from './wrapped-link.ts';

/** Other parameters stay, because some sites name a page by one. */
const tracking =
  /^(?:utm_.*|mc_[ce]id|_hs.*|_x_tr_.*|_g[al]|(?:fb|g|d|y|tw)clid|msclkid|igshid|mkt_tok|ref|ref_src|source|trk|usp)$/i;

/** An escaped letter is that letter, and an escape's case means nothing (RFC 3986, section 6.2.2). */
const unescaped = (path: string): string =>
  path.replaceAll(/%[\da-f]{2}/gi, (escape) => {
    const character = String.fromCodePoint(Number.parseInt(escape.slice(1), 16));
    return /[\w.~-]/.test(character) ? character : escape.toUpperCase();
  });

interface Address {
  host: string;
  path: string;
  /** Sorted, each as `name=value`. */
  parameters: string[];
  fragment: string;
}

function normalised(link: string | URL): Address {
  const url = unwrapped(new URL(link));
  // A browser's link to highlighted text adds a directive after `:~:`.
  const fragment = url.hash.slice(1).split(':~:')[0]!;
  // A single-page site names its pages in the fragment.
  const isRoute = /^[/!]/.test(fragment);
  const path = unescaped(`${url.pathname}/${isRoute ? fragment.slice(1) : ''}`);
  const parameters = [...url.searchParams].filter(([name]) => !tracking.test(name));
  return {
    // Archives often spell out the port of plain HTTP.
    host: hostOf(url).replace(/:80$/, ''),
    path: path.split('/').filter(Boolean).join('/'),
    parameters: parameters.map((pair) => pair.join('=')).toSorted(),
    fragment: isRoute ? '' : fragment,
  };
}

/** An incident of any kind, with the addresses of its report. */
export interface Linked {
  slug: string;
  links: readonly string[];
  /** Set if we know that its pages tell of no other outage, so that a parameter or fragment cannot name one. */
  fillsItsPages?: boolean;
}

export const linkedOf = ({ slug, url, otherUrls = [], sources }: Incident): Linked => ({
  slug,
  links: [url, ...otherUrls, ...sources.flatMap((source) => source.url ?? [])],
  fillsItsPages: true,
});

type Matcher = (incident: Omit<Linked, 'slug'>) => boolean;

/** Matches the incidents that surely have this link. Throws unless all links are valid URLs. */
export function hasLink(link: string): Matcher {
  const wanted = normalised(link);
  const isSamePage = ({ host, path }: Address) => host === wanted.host && path === wanted.path;
  const isSamePlace = ({ parameters, fragment }: Address) =>
    fragment === wanted.fragment && parameters.join('&') === wanted.parameters.join('&');
  return ({ links, fillsItsPages }) =>
    links.map(normalised).some((other) => isSamePage(other) && (fillsItsPages || isSamePlace(other)));
}

/** Matches the incidents whose link differs from this one only in a fragment or query that one of the two lacks. */
export function overlapsLink(link: string): Matcher {
  const wanted = normalised(link);
  const covers = (whole: Address, part: Address) =>
    whole.host === part.host &&
    whole.path === part.path &&
    ['', part.fragment].includes(whole.fragment) &&
    ['', part.parameters.join('&')].includes(whole.parameters.join('&'));
  return ({ links }) => links.map(normalised).some((other) => covers(other, wanted) || covers(wanted, other));
}

/** The page, without what usually marks a translation or a mobile edition. */
function editionless({ host, path }: Address): string {
  const edition = /^(?:[a-z]{2}(?:[-_][a-z]{2,4})?|m|amp|index\.\w+)$/;
  const parts = [...host.split('.'), ...path.toLowerCase().split('/')];
  const page = parts.filter((part) => !edition.test(part)).join('/');
  // A translation may repeat its locale after the title, as in /de-de/our-outage-de-de.
  const repeated = parts.find((part) => edition.test(part) && page.endsWith(`-${part}`));
  return repeated === undefined ? page : page.slice(0, -`-${repeated}`.length);
}

/** A post that moves usually keeps its publisher's name in the host, and its title at the end of the path. */
function mayHaveMoved(one: Address, other: Address): boolean {
  const titleOf = ({ path }: Address) =>
    path
      .split('/')
      .at(-1)!
      .replace(/^[\d-]+/, '');
  const publisherOf = ({ host }: Address) => host.split('.').at(-2);
  const title = titleOf(one);
  return title.split('-').length >= 3 && title === titleOf(other) && publisherOf(one) === publisherOf(other);
}

function isAlike(one: Address, other: Address): boolean {
  const isWithin = (inner: Address, outer: Address) =>
    inner.parameters.every((pair) => /^(?:hl|lang|language|locale)=/i.test(pair) || outer.parameters.includes(pair));
  const isLikePage = editionless(one) === editionless(other) || mayHaveMoved(one, other);
  return isLikePage && (isWithin(one, other) || isWithin(other, one));
}

/** The link's own address, and that of any link inside it. */
function readingsOf(link: string): Address[] {
  const carried = carriedBy(unwrapped(new URL(link)));
  return (carried ? [link, carried] : [link]).map(normalised);
}

/** Matches the incidents that may have this link. That is a guess, so ask the person who gave it. */
export function resemblesLink(link: string): Matcher {
  const wanted = readingsOf(link);
  return ({ links }) => links.flatMap(readingsOf).some((other) => wanted.some((one) => isAlike(one, other)));
}
