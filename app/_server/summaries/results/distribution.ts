/** How an assignment's points are spread over a class. Pure. */
import type { Grade } from '#content/course/grade.ts';
import { isUndecided } from '#content/course/measure.ts';
import { roundPoints } from '#content/course/points.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';

/** Holds the points from `from` up to the next bar's. The last bar holds full points. */
export interface Bar {
  from: number;
  learners: number;
}

export interface Distribution {
  bars: readonly Bar[];
  /** How many learners the bars hold, and below it their median. */
  graded: number;
  median: number | null;
  /** These two are in the bars. */
  late: number;
  overdue: number;
  /** These two are not, because their 0 says nothing about how hard the assignment was. */
  absent: number;
  undecided: number;
}

/** Besides the one for full points. More would not fit a phone. */
const barsMax = 10;

export const isAbsent = ({ exam, adjusted }: Grade): boolean => exam?.state === 'missed' && adjusted === 'no';

export function distributionOf(grades: readonly Grade[], outOf: number): Distribution {
  const graded = grades.filter((grade) => !isUndecided(grade) && !isAbsent(grade));
  const median = medianOf(graded.map(({ points }) => points));
  const step = Math.max(1, Math.ceil(outOf / barsMax));
  const starts = [...Array.from({ length: Math.ceil(outOf / step) }, (_, index) => index * step), outOf];
  const byStart = Map.groupBy(graded, ({ points }) => starts.findLast((from) => from <= points));
  return {
    bars: starts.map((from) => ({ from, learners: byStart.get(from)?.length ?? 0 })),
    graded: graded.length,
    median: median && roundPoints(median),
    late: graded.filter(({ lateness }) => lateness === 'late').length,
    overdue: graded.filter(({ lateness }) => lateness === 'overdue').length,
    absent: grades.filter(isAbsent).length,
    undecided: grades.filter(isUndecided).length,
  };
}
