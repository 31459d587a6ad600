/** How an assignment's points are spread over a class. Pure. */
import type { Grade } from '#content/course/grade.ts';
import { isUndecided } from '#content/course/measure.ts';
import { roundPoints } from '#content/course/points.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';

/** Holds the values from `from` up to the next bar's. */
export interface Bar {
  from: number;
  learners: number;
}

export const barsOf = (values: readonly number[], starts: readonly number[]): Bar[] =>
  starts.map((from, index) => ({
    from,
    learners: values.filter((value) => value >= from && value < (starts[index + 1] ?? Infinity)).length,
  }));

export interface Distribution {
  /** The last holds full points. */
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
  const points = graded.map((grade) => grade.points);
  const median = medianOf(points);
  const step = Math.max(1, Math.ceil(outOf / barsMax));
  const starts = [...Array.from({ length: Math.ceil(outOf / step) }, (_, index) => index * step), outOf];
  return {
    bars: barsOf(points, starts),
    graded: graded.length,
    median: median && roundPoints(median),
    late: graded.filter(({ lateness }) => lateness === 'late').length,
    overdue: graded.filter(({ lateness }) => lateness === 'overdue').length,
    absent: grades.filter(isAbsent).length,
    undecided: grades.filter(isUndecided).length,
  };
}
