/** Tells a learner what their points are, and what the rest depend on. Pure. */
import { missingWords } from '#content/course/missing-words.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import { listedNames } from '#ui/text/listed-names.ts';

/** Whether the kata still needs an attempt, and neither work nor an instructor has given it a score. */
export const isUnscored = ({ points, state, adjustedPoints }: Stake): boolean =>
  points === 0 && state === 'open' && adjustedPoints === null;

/** "12.5 of 20 points". */
export const scoreWords = ({ points, outOf }: Stake): string => `${grouped(points)} of ${counted(outOf, 'point')}`;

/** "20 points" at first, because "0 of 20" would read as a mark. */
export const pointsWords = (stake: Stake): string =>
  isUnscored(stake) ? counted(stake.outOf, 'point') : scoreWords(stake);

/** " in Spring". Empty for a learner with one cohort. */
export const inCohort = ({ cohort }: Stake): string => (cohort === null ? '' : ` in ${listedNames([cohort])}`);

/** Leads in the due time. Null once that no longer concerns the learner. */
export function dueVerb({ lateness, owed }: Stake): string | null {
  switch (lateness) {
    case 'not-late':
      return owed ? 'due' : null;
    case 'overdue':
      return 'overdue since';
    case 'late':
      return 'submitted late, was due';
    case 'excused':
      return null;
  }
}

/** What the remaining points depend on. Empty if nothing can change them. */
export function outlookWords(stake: Stake): string {
  const { outOf, state, missing, shares, languages, adjustedPoints } = stake;
  if (adjustedPoints !== null || missing.length === 0) return '';
  const only = missing.length === 1 ? missing[0] : null;
  if (only === 'review') return 'An instructor has yet to review your written work.';
  const condition = languages !== null && state === 'open' ? ` The code must be in ${languages}.` : '';
  const them = outOf === 1 ? 'it' : 'them';
  if (only === 'pass' && shares === null) return `Only a timed pass earns ${them}.${condition}`;
  const lead = isUnscored(stake) && shares === null ? `To earn ${them}, you need` : 'Still missing:';
  return `${sharesWords(shares)} ${lead} ${missingWords(missing)}.${condition}`.trim();
}

function sharesWords(shares: Stake['shares']): string {
  if (shares === null) return '';
  if (shares.held === shares.stages) return 'You have every stage’s share.';
  if (shares.held === 0) return 'In a timed attempt, each stage earns a share, up to the first that doesn’t pass.';
  return `You have the ${shares.held === 1 ? 'share' : 'shares'} for ${shares.held} of ${shares.stages} stages.`;
}
