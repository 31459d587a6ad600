/** How long a cohort's learners took to pass each kata. Pure. */
import { findKata } from '#content/catalogue.ts';
import type { Course } from '#content/course/course.ts';
import type { Measured } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { Evidence, WhyNot } from '#content/standing/standing.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { KataTimes } from './board.ts';

export function timesOf(learners: readonly Measured[], course: Course): KataTimes[] {
  return course.katas.map(({ kata }, index) => {
    const timesMs = learners
      .flatMap(({ standings }) => fastestMs(standings[index]!.evidence) ?? [])
      .toSorted((one, other) => one - other);
    return { kata, limitMs: findKata(kata)!.limitMinutes * minuteMs, timesMs, medianMs: medianOf(timesMs) };
  });
}

/** A pass in time still sets a time if it only lacks the argument that the requirement also asks for. */
const lacksArgument: readonly WhyNot[] = ['no-argument', 'argument-in-overtime', 'argument-too-short'];

const fastestMs = remembered((evidence: readonly Evidence[]): number | null => {
  const times = evidence.flatMap((one) => {
    const { counting } = one;
    const inTime =
      counting.kind === 'counts' || (counting.kind === 'does-not-count' && lacksArgument.includes(counting.why));
    if (!inTime || !isWhole(one) || one.kind === 'explanation') return [];
    return one.kind === 'attempt' ? one.submission.usedMs : one.usedMs;
  });
  return times.length > 0 ? Math.min(...times) : null;
});
