/** What a verdict in practice means for its learner's steps, given the verdict before it. Pure. */
import { z } from 'zod';
import { failsAtStep, type StepsPassed, stepsPassed } from './steps.ts';
import type { Verdict } from './verdict.ts';

export const lessonSchema = z.object({
  /**
   * `gained`: the step that the learner was writing passes. `untried`: they have not written the current step. `tried`:
   * they have, and the code fails.
   */
  turn: z.enum(['gained', 'untried', 'tried']),
  /** The index of the step that was being written before this submission. */
  before: z.number().int().nonnegative(),
  /** See `currentStep`. */
  current: z.number().int().nonnegative(),
  /** How many steps pass. It is below `current` if an edit broke what worked before. */
  passed: z.number().int().nonnegative(),
  /** Every step's, in order. Code is in backticks. */
  titles: z.array(z.string()),
});
export type Lesson = z.infer<typeof lessonSchema>;

/** As it is stored. `lost`: fewer steps pass than before, which pages show as a try at the current step. */
export type Turn = Lesson['turn'] | 'lost';

/**
 * The index of the step being written, which is the furthest that the learner has reached. After a pass of all steps,
 * it is their number. `advance` is that of the submission's `Comparison`.
 */
export const currentStep = ({ passed, of }: StepsPassed, advance: number): number =>
  Math.min(passed + Math.max(0, -advance), of);

/** What pages call code that fails while its learner writes the step with this index. */
export const failedStepText = (current: number, count: number): string =>
  current < count ? `Step ${current + 1} failed` : 'Failed';

interface Earlier {
  /** How many steps the last different code passed. */
  before: number;
  /** Whether the code is still the starter's. */
  isUntouched: boolean;
}

/** Undefined if the verdict has no steps, or if its news is a mistake in a later step. */
export function lessonTurn(verdict: Verdict, { before, isUntouched }: Earlier): Turn | undefined {
  const passed = stepsPassed(verdict)?.passed;
  if (passed === undefined) return undefined;
  if (passed > before) return 'gained';
  if (isUntouched) return 'untried';
  if (failsAtStep(verdict)) return passed < before ? 'lost' : 'tried';
  return 'unfinished' in verdict && verdict.unfinished ? 'untried' : undefined;
}

/** Whether the verdict's counterexample shows only that the next step is unwritten, which is no mistake. */
export const showsUnwritten = (verdict: Verdict, lesson: { turn: Turn | undefined } | undefined): boolean =>
  lesson?.turn === 'untried' || (lesson?.turn === 'gained' && failsAtStep(verdict));
