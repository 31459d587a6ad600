/** What a verdict in practice means for its learner's steps, given the verdict before it. Pure. */
import { z } from 'zod';
import { failsAtStep, stepsPassed } from './steps.ts';
import type { Verdict } from './verdict.ts';

export const lessonSchema = z.object({
  /**
   * `gained`: more steps pass than before. `untried`: the learner has not written the current step. `tried`: they have,
   * and it fails. `lost`: it passed before.
   */
  turn: z.enum(['gained', 'untried', 'tried', 'lost']),
  /** How many steps passed before, and how many pass now. */
  before: z.number().int().nonnegative(),
  passed: z.number().int().nonnegative(),
  /** Every step's, in order. Code is in backticks. */
  titles: z.array(z.string()),
});
export type Lesson = z.infer<typeof lessonSchema>;

interface Earlier {
  /** How many steps the last different code passed. */
  before: number;
  /** Whether the code is still the starter's. */
  isUntouched: boolean;
}

/** Undefined if the verdict has no steps, or if its news is a mistake in a later step. */
export function lessonTurn(verdict: Verdict, { before, isUntouched }: Earlier): Lesson['turn'] | undefined {
  const passed = stepsPassed(verdict)?.passed;
  if (passed === undefined) return undefined;
  if (passed > before) return 'gained';
  if (isUntouched) return 'untried';
  if (failsAtStep(verdict)) return passed < before ? 'lost' : 'tried';
  return 'unfinished' in verdict && verdict.unfinished ? 'untried' : undefined;
}

/** Whether the verdict's counterexample shows only that the next step is unwritten, which is no mistake. */
export const showsUnwritten = (verdict: Verdict, lesson: { turn: Lesson['turn'] | undefined } | undefined): boolean =>
  lesson?.turn === 'untried' || (lesson?.turn === 'gained' && failsAtStep(verdict));
