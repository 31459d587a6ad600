/** How long a cohort's learners took to pass an assignment. Pure. */
import { findKata } from '#content/catalogue.ts';
import type { Assignment } from '#content/course/course.ts';
import type { Measured } from '#content/course/measure.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { WhyNot } from '#content/standing/standing.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { minuteMs } from '#contract/time-units.ts';

/** One time per learner who passed the whole kata within its limit. */
export interface Times {
  limitMs: number;
  /** Ascending. */
  timesMs: readonly number[];
  medianMs: number | null;
}

/** `index` is the assignment's place in the course. */
export function timesOf(learners: readonly Measured[], { kata, examMinutes }: Assignment, index: number): Times {
  const timesMs = learners.flatMap((learner) => fastestMs(learner, index) ?? []).toSorted((one, other) => one - other);
  return { limitMs: (examMinutes ?? findKata(kata)!.limitMinutes) * minuteMs, timesMs, medianMs: medianOf(timesMs) };
}

/** A pass in time still sets a time if it only lacks the argument that the requirement also asks for. */
const lacksArgument: readonly WhyNot[] = ['no-argument', 'argument-in-overtime', 'argument-too-short'];

function fastestMs({ standings, grades }: Measured, index: number): number | null {
  const { exam, opensMs, closesMs } = grades[index]!;
  const belongs = ({ id, startedAt }: AttemptItem): boolean => {
    if (exam) return id === exam.attempt;
    const isInWindow = startedAt.getTime() >= (opensMs ?? 0) && startedAt.getTime() < (closesMs ?? Infinity);
    return isInWindow && grades.every((other) => other.exam?.attempt !== id);
  };
  const times = standings[index]!.evidence.flatMap((one) => {
    const { counting } = one;
    const inTime =
      counting.kind === 'counts' || (counting.kind === 'does-not-count' && lacksArgument.includes(counting.why));
    if (!inTime || !isWhole(one) || one.kind === 'explanation' || !belongs(one.attempt)) return [];
    return one.kind === 'attempt' ? one.submission.usedMs : one.usedMs;
  });
  return times.length > 0 ? Math.min(...times) : null;
}
