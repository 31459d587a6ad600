/**
 * Assignments from earlier versions, which had one per kata and no titles. Each keeps these rules until an instructor
 * edits it: its dates limit no points, it may be locked, its points need the kata's sentence, and an exam names its kata
 * and closes only that kata's variants. Pure.
 */
import { catalogue, findKata } from '../catalogue.ts';
import type { StoredAssignment } from './stored-assignment.ts';

export interface EarlierCohort {
  /** Empty for all. */
  languages: readonly string[];
  /** It had dates but no points. Its dates cover no sentences, and make no variant a requirement. */
  datesOnly: boolean;
}

export interface EarlierRules {
  /** Whether learners must wait for the opening before they start an attempt. */
  locked: boolean;
  datesOnly: boolean;
}

/** Null for an assignment under today's rules. */
export const earlierRulesOf = (row: StoredAssignment, { datesOnly }: EarlierCohort): EarlierRules | null =>
  row.title === null ? { locked: row.locked ?? false, datesOnly } : null;

/** Whether an argument earns its share with any marks. This rule outlasts edits, until partial credit is turned off. */
export const isBeforeMarks = ({ title, beforeMarks = false }: StoredAssignment): boolean =>
  beforeMarks || title === null;

/** The terms for which a row without a title had no columns. */
export const earlierTerms = ({ kata, examMinutes }: StoredAssignment, { languages }: EarlierCohort) => ({
  title: findKata(kata)?.title ?? kata,
  languages: findKata(kata)?.languages.length ? languages : [],
  examNamed: Boolean(examMinutes),
});

/** Earlier versions stored no row for a required kata until an instructor changed its terms. */
export const withImplied = (rows: readonly StoredAssignment[]): StoredAssignment[] => [
  ...rows,
  ...catalogue
    .filter(({ slug, required }) => required && !rows.some(({ id }) => id === slug))
    .map(({ slug }) => ({ id: slug, kata: slug, number: 1, isSet: true, title: null })),
];
