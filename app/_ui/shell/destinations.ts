/** The destinations of "Go to", and how a query matches them. Pure. */

export interface Destination {
  /** The name to show and match. */
  title: string;
  /** What kind of place it is, shown beside it. */
  kind: string;
  href: string;
  /** A kata's track, to show and match. */
  track?: string;
  /** Further words that find it. */
  keywords?: readonly string[];
  /** Its shortcut, shown as keys. */
  keys?: readonly string[];
}

/** A cohort's own kata that the reader may use. Ours are in subjects.ts. */
export interface OpenKata {
  slug: string;
  title: string;
}

/** A learner's entries in the bar. `covers` lists the other pages on which an entry is the current one. */
export const barPages = [
  { title: 'Katas', href: '/katas', key: 'K', covers: ['/'] },
  { title: 'Learn', href: '/learn', key: 'L', covers: ['/break-it', '/concepts', '/spotting'] },
  { title: 'Progress', href: '/standing', key: 'P', covers: ['/attempts'] },
] as const;

/** The pages that have a shortcut, each with the key that follows a G. */
export const mainPages = [
  ...barPages,
  { title: 'History', href: '/attempts', key: 'H' },
  { title: 'Concepts', href: '/concepts', key: 'C' },
  { title: 'Quiz', href: '/spotting', key: 'Q' },
  { title: 'Break it', href: '/break-it', key: 'B' },
] as const;

/** The user's teaching role. `waiting` counts reviews. */
export interface Teaching {
  instructs: boolean;
  waiting: number;
}

/** The bar's extra pages for instructors. Some have a `count`. */
export const teachingPages = ({ instructs, waiting }: Teaching): { title: string; href: string; count?: number }[] =>
  instructs
    ? [
        { title: 'Reviews', href: '/reviews', count: waiting },
        { title: 'Cohorts', href: '/cohorts' },
      ]
    : [];

/** Whether a path is one of an entry's pages, or lies below one. */
export const isWithin = (path: string, { href, covers = [] }: { href: string; covers?: readonly string[] }): boolean =>
  [href, ...covers].some((page) => `${path}/`.startsWith(`${page}/`));

/** This person's pages and own katas, in the order in which an empty query lists it. */
export function destinationsFor(katas: readonly OpenKata[], operator: boolean, teaching: Teaching): Destination[] {
  const taught = teachingPages(teaching);
  return [
    ...mainPages.map(({ title, href, key }) => ({ title, kind: 'Page', href, keys: ['G', key] })),
    ...katas.map(({ slug, title }) => ({ title, kind: 'Kata', href: `/katas/${slug}` })),
    ...taught.map(({ title, href }) => ({ title, kind: 'Page', href })),
    { title: 'Settings', kind: 'Page', href: '/settings' },
    { title: 'Help', kind: 'Page', href: '/help' },
    ...(operator
      ? [
          ...(taught.length === 0 ? [{ title: 'Cohorts', kind: 'Page', href: '/cohorts' }] : []),
          { title: 'Installation', kind: 'Page', href: '/installation' },
          { title: 'People', kind: 'Page', href: '/people' },
          { title: 'Publications', kind: 'Page', href: '/publications' },
          { title: 'Changes', kind: 'Page', href: '/changes' },
        ]
      : []),
  ];
}

/** In lower case, without hyphens, and with one spelling for “-ise” and “-ize”. */
const plain = (text: string): string => text.toLowerCase().replaceAll(/[-–]/g, ' ').replaceAll('iz', 'is').trim();

/** The destinations that have every typed word, with matches in the title first, then in the track, then in keywords. */
export function matching(destinations: readonly Destination[], query: string): Destination[] {
  const typed = plain(query);
  const hasAll = (...texts: string[]) => typed.split(/\s+/).every((word) => plain(texts.join(' ')).includes(word));
  const rankOf = ({ title, kind, track = '', keywords = [] }: Destination) =>
    [
      plain(title) === typed,
      plain(title).startsWith(typed),
      hasAll(title),
      hasAll(title, kind, track),
      keywords.some((keyword) => hasAll(keyword)),
      hasAll(title, kind, track, ...keywords),
    ].indexOf(true);
  return destinations.filter((one) => rankOf(one) >= 0).toSorted((one, other) => rankOf(one) - rankOf(other));
}
