/** What a platform's refusals mean, and whether asking again can help. Pure. */
import { minuteMs } from '#contract/time-units.ts';
import type { PlatformProblem } from '#domain/platform/problem.ts';

type Problem = Pick<PlatformProblem, 'message' | 'answer'>;

const lastRetryMs = 10 * minuteMs;

/** How long to wait after this many earlier failures. */
export const backOffMs = (failures: number): number => Math.min(10_000 * 2 ** failures, lastRetryMs);

/** Canvas refuses every request for a concluded course. Older versions pretend that it does not exist. */
export const hasEnded = ({ message }: Problem): boolean =>
  /course has concluded|columns step.*specified resource does not exist/.test(message);

const meanings = new Map([
  [400, 'They may be staff there, or no longer a student.'],
  [403, 'The course may have ended.'],
  [404, 'The column or the student may be gone.'],
  [409, 'Its clock may be ahead of this site’s.'],
  [422, 'The assignment may be unpublished, or they may not be a student there.'],
  [500, 'The grade may be locked there.'],
]);

/** Null unless the problem concerns one score. Any other concerns the whole course. */
export function scoreRefusal(problem: Problem): { words: string; isFinal: boolean } | null {
  const { message, answer } = problem;
  const meaning = answer && meanings.get(answer.status);
  if (!meaning || hasEnded(problem)) return null;
  // Canvas answers 400 if our clocks differ, which time may mend.
  if (/timestamp/.test(message)) return { words: message, isFinal: false };
  return {
    words: `${message} ${meaning}`,
    isFinal: [400, 404].includes(answer.status) || /not a student/.test(message),
  };
}
