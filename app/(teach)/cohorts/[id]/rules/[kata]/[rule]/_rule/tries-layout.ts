/** Lays out “tries to fix” in pixels: a column per number of tries, and a dot per learner. */
import { counted } from '#contract/text/counted.ts';

export interface LearnerDot {
  /** Submissions that broke the rule, at least one. */
  tries: number;
  mended: boolean;
}

export interface TriesLayout {
  radius: number;
  dots: readonly { x: number; y: number; mended: boolean }[];
  columns: readonly { x: number; text: string }[];
  medianX: number | null;
}

export const triesChart = { width: 400, height: 122, top: 8, floor: 98, left: 24, right: 372 } as const;
const columnsMin = 5;
/** Learners who needed more share the last column. */
const columnsMax = 10;
/** Distances between dot centres. The chart uses the largest that fits its fullest column. */
const steps = [13, 11, 9, 7, 5, 4, 3];

/** `median` covers the learners who fixed the rule; null if nobody did. */
export function layoutTries(learners: readonly LearnerDot[], median: number | null): TriesLayout {
  const most = Math.max(...learners.map(({ tries }) => tries), columnsMin);
  const count = Math.min(columnsMax, most);
  const apart = (triesChart.right - triesChart.left) / (count - 1);
  const xOf = (tries: number) => round(triesChart.left + (Math.min(tries, count) - 1) * apart);
  // Learners who fixed it go at the bottom.
  const stacks = Array.from({ length: count }, (_, index) =>
    learners
      .filter(({ tries }) => Math.min(tries, count) === index + 1)
      .toSorted((one, other) => Number(other.mended) - Number(one.mended)),
  );
  const fullest = Math.max(...stacks.map(({ length }) => length));
  const step = steps.find((size) => abreast(size, apart) * rows(size) >= fullest) ?? steps.at(-1)!;
  return {
    radius: round(step * 0.42),
    dots: stacks.flatMap((stack, index) => {
      const wide = Math.min(abreast(step, apart), Math.ceil(stack.length / rows(step)));
      return stack.map(({ mended }, place) => ({
        x: round(xOf(index + 1) + ((place % wide) - (wide - 1) / 2) * step),
        y: round(triesChart.floor - step / 2 - Math.floor(place / wide) * step),
        mended,
      }));
    }),
    columns: stacks.map((_, index) => ({
      x: xOf(index + 1),
      text: `${index + 1}${index + 1 < most && index + 1 === count ? '+' : ''}`,
    })),
    medianX: median === null ? null : xOf(median),
  };
}

const rows = (step: number): number => Math.floor((triesChart.floor - triesChart.top) / step);
const abreast = (step: number, apart: number): number => Math.max(1, Math.floor((apart * 0.85) / step));
const round = (value: number): number => Math.round(value * 10) / 10;

/** The same in words: "Fixed after 1 try by 2 learners, after 4 tries by 1. Not fixed after 3 tries by 1." */
export function triesInWords(learners: readonly LearnerDot[]): string {
  const sentence = (begin: string, mended: boolean): string => {
    const own = learners.filter((one) => one.mended === mended).toSorted((one, other) => one.tries - other.tries);
    const counts = [...Map.groupBy(own, ({ tries }) => tries)].map(
      ([tries, { length }]) => `after ${counted(tries, 'try', 'tries')} by ${counted(length, 'learner')}`,
    );
    return counts.length === 0 ? '' : `${begin} ${counts.join(', ')}.`;
  };
  return [sentence('Fixed', true), sentence('Not fixed', false)].filter(Boolean).join(' ');
}
