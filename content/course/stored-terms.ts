/** Converts between an assignment's terms and its row. Pure. */
import { languages } from '#contract/language/languages.ts';
import { earlierTerms, type EarlierCohort } from './earlier.ts';
import type { StoredAssignment } from './stored-assignment.ts';
import { defaultTerms, termsFrom, type Terms } from './terms.ts';

/** It checks no limits, because a row must open even if an earlier version's were wider. */
export function termsOf(row: StoredAssignment, cohort: EarlierCohort): Terms {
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
export const columnsOf = ({ supervised, ...terms }: Terms) => ({
  ...terms,
  languages: [...terms.languages],
  ...(supervised && { due: terms.closes, closes: null }),
  locked: false,
});
