/**
 * What a real browser fetches at each step of a learner's way. File names change with every build, and prefetches with
 * every version, so Chromium walks the way once (record-tour.ts) and the simulated learners repeat its requests.
 */
import { timePath } from '#contract/attempt/server-time.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Fetch } from './browser.ts';
import type { Dialect } from './dialect.ts';

/** A page, and then its files, prefetches and data. Streams and polls are left to workbench.ts. */
export interface Visit {
  page: Fetch;
  then: Fetch[];
}

export interface Tour {
  /** Of the page with the Start button. */
  address: string;
  /** The first page with a session, in a browser that has never seen it. */
  arrive: Visit;
  /** Links followed within the site, one for each of `otherPages`. An exam closes them. */
  others: Visit[];
  /** The link to `address`. Null if the first page is that already. */
  enter: Visit | null;
  /** The page after a start, which opens the editor and its runner. */
  begin: Visit;
  refresh: Visit;
  reload: Visit;
  /** Whether the editor's page must know when an exam is due. */
  asksDue: boolean;
  exam?: { signIn: Visit; result: Visit };
}

/** What a learner needs to get into an exam. */
export interface Candidate {
  email: string;
  password: string;
  cohort: string;
  roomCode: string;
}

/** Pages that learners visit besides the workbench. */
export const otherPages = ['/attempts', '/standing', '/concepts', '/'];

/** Stands for the attempt's id in a path. */
export const anyAttempt = '[attempt]';

export const inAttempt = ({ page, then }: Visit, attempt: string): Visit => ({
  page,
  then: then.map((fetch) => ({ ...fetch, path: fetch.path.replace(anyAttempt, attempt) })),
});

/** A kata's page as it opens for someone who always writes this language. */
export const addressIn = (kata: string, language: Language): string =>
  language === 'typescript' ? `/katas/${kata}` : `/katas/${kata}?language=${language}`;

export const examAddress = (kata: string, { hasExamPage }: Dialect): string =>
  hasExamPage ? '/exam' : `/katas/${kata}`;

const bare = (page: Fetch): Visit => ({ page, then: [] });
/** Earlier versions check `_rsc` against the router's headers, and without them it must be empty. */
export const bareRefresh = (path: string): Visit =>
  bare({ path: `${path}${path.includes('?') ? '&' : '?'}_rsc`, headers: { rsc: '1' } });

/** For a machine without Chromium: no files and no prefetches. */
export function bareTour(kata: string, language: Language, dialect: Dialect): Tour {
  const address = addressIn(kata, language);
  const data = bareRefresh(address);
  const clock = { path: dialect.tellsTime ? timePath : `/api/attempts/${anyAttempt}` };
  const draft = `/api/drafts/${anyAttempt}`;
  return {
    address,
    arrive: bare({ path: '/' }),
    others: otherPages.map(bareRefresh),
    enter: data,
    begin: { page: data.page, then: [clock, { path: `${draft}?brief` }] },
    refresh: data,
    reload: { page: { path: address }, then: [clock, { path: draft }] },
    asksDue: true,
  };
}

export function bareExamTour(kata: string, language: Language, dialect: Dialect): Tour {
  const tour = bareTour(kata, language, dialect);
  const address = examAddress(kata, dialect);
  const exam = { signIn: bare({ path: '/sign-in' }), result: tour.refresh };
  const start = bareRefresh(address);
  const way = dialect.hasExamPage ? { arrive: start, enter: null } : { enter: start, begin: tour.reload };
  return { ...tour, ...way, address, others: [], asksDue: false, exam };
}
