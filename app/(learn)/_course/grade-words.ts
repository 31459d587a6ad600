/** Tells a learner what their points are, and what the rest depend on. Pure. */
import { lateSumWords } from '#content/course/late-words.ts';
import { missingWords } from '#content/standing/missing-words.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { listedNames } from '#ui/text/listed-names.ts';

/** Whether the kata still needs an attempt, and neither work nor an instructor has given it a score. */
export const isUnscored = ({ points, state, adjustedPoints, phase }: OwnGrade): boolean =>
  points === 0 && state === 'open' && adjustedPoints === null && phase !== 'closed';

/** "12.5 of 20 points". */
export const scoreWords = ({ points, outOf }: OwnGrade): string => `${grouped(points)} of ${counted(outOf, 'point')}`;

/** "20 points" at first, because "0 of 20" would read as a mark. */
export const pointsWords = (grade: OwnGrade): string =>
  isUnscored(grade) ? counted(grade.outOf, 'point') : scoreWords(grade);

/** Stands in place of the points. */
export const exemptWords = (grade: OwnGrade): string =>
  `You’re exempt from ${grade.label === null ? 'this assignment' : quotedLabel(grade).trim()}${inCohort(grade)}, so it doesn’t count towards your total.`;

/** " in Spring". Empty for a learner with one cohort. */
export const inCohort = ({ cohort }: OwnGrade): string => (cohort === null ? '' : ` in ${listedNames([cohort])}`);

/** " “Midterm”". Empty if the kata's title says as much. */
export const quotedLabel = ({ label }: Pick<OwnGrade, 'label'>): string =>
  label === null ? '' : ` “${listedNames([label])}”`;

/** " for “Drill 2” in Spring", with only the parts that tell this assignment from others. */
export const forAssignment = (grade: OwnGrade): string =>
  `${grade.label === null ? '' : ` for${quotedLabel(grade)}`}${inCohort(grade)}`;

/** A title is unique in its course. */
export const keyOf = ({ cohortId, title }: OwnGrade): string => `${cohortId} ${title}`;

/** Leads in the due time. Null once that no longer concerns the learner. */
export function dueVerb({ lateness, owed, phase }: OwnGrade): string | null {
  switch (lateness) {
    case 'not-late':
      return owed ? 'due' : null;
    case 'overdue':
      return phase === 'closed' ? null : 'overdue since';
    case 'late':
      return 'submitted late, was due';
    case 'excused':
      return null;
  }
}

const outsideWords = {
  early: 'Work that you began before the opening doesn’t count.',
  'after-close': 'Work that you submitted after the close doesn’t count.',
};

/** Why work that would have earned more did not. Empty if there is none. */
export function whyNotCounted({ outside, untimed, phase }: OwnGrade): string {
  if (outside !== 'early' || !untimed) return outside ? outsideWords[outside] : '';
  const advice = { early: ' Submit it again then.', open: ' Submit it again.', closed: '' }[phase];
  return `Work that you submitted before the opening doesn’t count.${advice}`;
}

/** The sum behind reduced points. Empty if lateness has cost none. */
export const lateSum = ({ late, adjustedPoints }: OwnGrade): string =>
  late?.gained && adjustedPoints === null ? `That is ${lateSumWords(late)}.` : '';

/** What late work would earn. Empty if the sum shows that, or no more work can be late. */
export function lateRule({ late, followsWork, state, due, closes, shares }: OwnGrade): string {
  if (!late || late.gained > 0 || !followsWork || state !== 'open' || closes?.atMs === due?.atMs) return '';
  return `Late work earns ${late.percent}%${shares?.held ? ' of what it adds' : ''}.`;
}

/** What a reviewer's marks have earned. Empty if they earn no points. */
export function markedWords({ marked, adjustedPoints }: OwnGrade): string {
  if (!marked || adjustedPoints !== null) return '';
  if (marked.texts.length === 0) return 'Your written work earns points by its marks.';
  return `Your written work has ${marked.met} of ${marked.lines} marks.`;
}

/** What the remaining points depend on. Empty if nothing can change them. */
export function outlookWords(grade: OwnGrade): string {
  const { outOf, state, missing, shares, languages, adjustedPoints, untimed } = grade;
  if (adjustedPoints !== null || missing.length === 0) return '';
  if (grade.phase === 'closed' && state === 'open') return 'Further work earns no points.';
  const only = missing.length === 1 ? missing[0] : null;
  if (only === 'review') return 'An instructor has yet to review your written work.';
  const condition = languages !== null && state === 'open' ? ` The code must be in ${languages}.` : '';
  const them = outOf === 1 ? 'it' : 'them';
  if (only === 'pass' && shares === null)
    return `${untimed ? 'Any' : 'Only a timed'} pass earns ${them}${untimed ? ', also in practice' : ''}.${condition}`;
  const lead = isUnscored(grade) && shares === null && !grade.marked ? `To earn ${them}, you need` : 'Still missing:';
  return `${sharesWords(grade)} ${lead} ${missingWords(grade)}.${condition}`.trim();
}

/** Follows "each". */
export const stageRule = (hasGoals: boolean): string =>
  `stage earns a share, up to the first that falls short.${hasGoals ? ' The goals come last, and count in any order.' : ''}`;

function sharesWords({ shares, untimed }: OwnGrade): string {
  if (shares === null) return '';
  if (shares.held === shares.stages) return 'You have every stage’s share.';
  if (shares.held === 0)
    return `${untimed ? 'Each' : 'In a timed attempt, each'} ${stageRule(shares.hasGoals === true)}`;
  return `You have the ${shares.held === 1 ? 'share' : 'shares'} for ${shares.held} of ${shares.stages} stages.`;
}
