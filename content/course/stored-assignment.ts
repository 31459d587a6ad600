/** Converts between an assignment's terms and its row. Pure. */
import { languages } from '#contract/language/languages.ts';
import { catalogue, findKata } from '../catalogue.ts';
import { defaultTerms, termsFrom, type Terms } from './terms.ts';

/** An assignment's row. A reader may leave a column out, as learners' pages do with the room code. */
export interface StoredAssignment extends Partial<Omit<Terms, 'title' | 'languages'>> {
  id: string;
  kata: string;
  number: number;
  isSet: boolean;
  title: string | null;
  languages?: readonly string[];
  locked?: boolean;
  beforeMarks?: boolean;
  beforeReleases?: boolean;
}

/** It checks no limits, because a row must open even if an earlier version's were wider. */
export function storedTerms(row: StoredAssignment, cohort: EarlierCohort): Terms {
  const stored = row.title === null ? { ...row, ...earlierTerms(row, cohort) } : row;
  const terms = termsFrom((name) => stored[name] ?? defaultTerms[name]);
  const supervised = terms.examMinutes !== null;
  return {
    ...terms,
    languages: languages.filter((one) => terms.languages.includes(one)),
    supervised,
    ...(supervised && { due: null, closes: terms.due }),
  };
}

/** `examMinutes` says whether it is supervised. An exam is due when it closes, and every version stores that in `due`. */
export const termColumns = ({ supervised, ...terms }: Terms) => ({
  ...terms,
  languages: [...terms.languages],
  ...(supervised && { due: terms.closes, closes: null }),
  locked: false,
});

export interface EarlierCohort {
  /** Empty for all. */
  languages: readonly string[];
  /** It had dates but no points. Its dates cover no sentences, and make no variant a requirement. */
  datesOnly: boolean;
}

/**
 * Assignments from earlier versions, which had one per kata and no titles. Each keeps these rules until an instructor
 * edits it: its dates limit no points, it may be locked, its points need the kata's sentence, and an exam names its kata
 * and closes only that kata's variants.
 */
export interface EarlierRules {
  /** Whether learners must wait for the opening before they start an attempt. */
  locked: boolean;
  datesOnly: boolean;
}

/** Null for an assignment under today's rules. */
export const earlierRules = (row: StoredAssignment, { datesOnly }: EarlierCohort): EarlierRules | null =>
  row.title === null ? { locked: row.locked ?? false, datesOnly } : null;

/** Whether an argument earns its share with any marks. This rule outlasts edits, until partial credit is turned off. */
export const isBeforeMarks = ({ title, beforeMarks = false }: StoredAssignment): boolean =>
  beforeMarks || title === null;

/** Whether dates still release its exam, and acceptance its keys. Any edit ends that. */
export const isBeforeReleases = ({ title, beforeReleases = false }: StoredAssignment): boolean =>
  beforeReleases || title === null;

/** The terms for which a row without a title had no columns. */
const earlierTerms = ({ kata, examMinutes }: StoredAssignment, { languages }: EarlierCohort) => ({
  title: findKata(kata)?.title ?? kata,
  languages: findKata(kata)?.languages.length ? languages : [],
  timed: true,
  examNamed: Boolean(examMinutes),
});

/** Earlier versions stored no row for a required kata until an instructor changed its terms. */
export const withImplied = (rows: readonly StoredAssignment[]): StoredAssignment[] => [
  ...rows,
  ...catalogue
    .filter(({ slug, required }) => required && !rows.some(({ id }) => id === slug))
    .map(({ slug }) => ({ id: slug, kata: slug, number: 1, isSet: true, title: null })),
];
