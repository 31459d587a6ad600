/** What an instructor should know before they hand the grades in. Pure. */
import type { Grade } from '#content/course/grade.ts';
import { platformRows, type Clash } from './clashes.ts';
import { isGraded, type Gradebook, type GradedRow } from './gradebook.ts';
import { awaitsReview, isStillExamined, lacksOnlyWriting } from './marks.ts';

export interface Affected {
  name: string;
  /** Empty if the matter concerns no single assignment. */
  titles: string[];
}

/** Each list is by name, and each figure counts people. */
export interface Caveats {
  awaitingVerdict: Affected[];
  hitByError: Affected[];
  stillExamined: Affected[];
  examsOnly: Affected[];
  absent: Affected[];
  awaitingReview: Affected[];
  lackingWriting: Affected[];
  /** Their later work would earn more than their adjusted points. */
  overtaken: Affected[];
  /** A platform gets full points, or all of its marks, for late work, and cannot show that it was late. */
  lateInFull: Affected[];
  /** Former members in the platforms' files, whom a platform may no longer know. */
  left: Affected[];
  ungraded: number;
  /** Among those in the platforms' files. Empty if the cohort uses no ids at all. */
  withoutId: Affected[];
  /** The platforms' files leave out the people in these three lists. */
  offRoster: Affected[];
  formulaLike: Affected[];
  clashes: Clash[];
}

/** If the cohort `sendsGrades`, nobody uses the platforms' files, so what they would lack does not matter. */
export function caveatsOf({ rows }: Gradebook, sendsGrades = false): Caveats {
  const { included, formulaLike, clashes } = platformRows(sendsGrades ? [] : rows);
  const usesIds = rows.some(({ studentId }) => studentId !== null);
  const graded = rows.filter(isGraded);
  const handedIn = sendsGrades ? graded : included;
  return {
    awaitingVerdict: affectedAmong(graded, ({ pending }) => pending === 'verdict'),
    hitByError: affectedAmong(graded, ({ pending }) => pending === 'our-error'),
    stillExamined: affectedAmong(graded, isStillExamined),
    examsOnly: graded.filter(({ grades }) => grades.some(({ hidden }) => hidden)).map(onlyNamed),
    absent: affectedAmong(graded, ({ exam, adjusted }) => exam?.state === 'missed' && adjusted === 'no'),
    awaitingReview: affectedAmong(graded, awaitsReview),
    lackingWriting: affectedAmong(graded, lacksOnlyWriting),
    overtaken: affectedAmong(graded, ({ adjusted }) => adjusted === 'overtaken'),
    lateInFull: affectedAmong(
      handedIn,
      ({ lateness, points, outOf, marked, earned }) =>
        lateness === 'late' && points >= (marked ? earned : outOf) && points > 0,
    ),
    left: handedIn.filter(({ left }) => left).map(onlyNamed),
    ungraded: rows.length - graded.length,
    withoutId: included.filter(({ studentId }) => usesIds && studentId === null).map(onlyNamed),
    offRoster: graded.filter(({ offRoster }) => offRoster).map(onlyNamed),
    formulaLike: formulaLike.map(onlyNamed),
    clashes,
  };
}

export const onlyNamed = ({ name }: GradedRow): Affected => ({ name, titles: [] });

export const affectedAmong = (
  rows: readonly GradedRow[],
  applies: (grade: Grade, row: GradedRow) => boolean,
): Affected[] =>
  rows
    .map((row) => ({
      name: row.name,
      titles: row.grades.filter((grade) => applies(grade, row)).map(({ title }) => title),
    }))
    .filter(({ titles }) => titles.length > 0);
