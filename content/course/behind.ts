/** Finds the learners who are far behind their class in points. Pure. */
import { counted } from '#contract/text/counted.ts';
import type { Grade } from './grade.ts';
import { isUndecided } from './measure.ts';
import { roundPoints } from './points.ts';
import { isPast } from './window.ts';
import { medianOf } from '../trouble/broken-rules.ts';

/** A learner's points in the assignments that are already due for them. */
interface SoFar {
  points: number;
  outOf: number;
}

const fractionMax = 0.5;
/** If the whole class has few points, the assignment needs attention, and not each learner. */
const gapMin = 0.25;

/** Null if nothing is due yet. A learner is not behind with work that waits for the judge or an instructor. */
function soFarOf(grades: readonly Grade[], nowMs: number): SoFar | null {
  let points = 0;
  let outOf = 0;
  for (const grade of grades) {
    const isDue = grade.exam !== undefined || (isPast(grade.dueMs, nowMs) && !grade.excused);
    if (!isDue || grade.exempt || isUndecided(grade)) continue;
    points += grade.points;
    outOf += grade.outOf;
  }
  return outOf > 0 ? { points: roundPoints(points), outOf } : null;
}

/** Takes each learner's grades by their id. Gives those who are far behind a sentence that says so. */
export function farBehind(
  learners: ReadonlyMap<string, { grades: readonly Grade[] }>,
  nowMs: number,
): Map<string, string> {
  const all = [...learners].flatMap(([id, { grades }]) => {
    const soFar = soFarOf(grades, nowMs);
    return soFar ? { id, soFar, fraction: soFar.points / soFar.outOf } : [];
  });
  const median = medianOf(all.map(({ fraction }) => fraction)) ?? 0;
  return new Map(
    all
      .filter(({ fraction }) => fraction < fractionMax && median - fraction >= gapMin)
      .map(({ id, soFar }) => [id, `${soFar.points} of ${counted(soFar.outOf, 'point')} so far.`]),
  );
}
