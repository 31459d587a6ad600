/** How long a cohort's learners took to pass each kata. Pure. */
import { catalogue } from '#content/catalogue.ts';
import type { Measured } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { kataOf, type Syllabus } from '#content/course/syllabus.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { Evidence, WhyNot } from '#content/standing/standing.ts';
import { medianOf } from '#content/trouble/broken-rules.ts';
import type { KataTimes } from './board.ts';

export function timesOf(learners: readonly Measured[], { requirements, optional }: Syllabus): KataTimes[] {
  const shown = [...requirements, ...optional].map(kataOf);
  return catalogue.flatMap(({ slug: kata, limitMinutes }) => {
    const index = shown.indexOf(kata);
    if (index === -1) return [];
    const timesMs = learners
      .flatMap(({ standings }) => fastestMs(standings[index]!.evidence) ?? [])
      .toSorted((one, other) => one - other);
    if (index >= requirements.length && timesMs.length === 0) return [];
    return [{ kata, limitMs: limitMinutes * 60_000, timesMs, medianMs: medianOf(timesMs) }];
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
