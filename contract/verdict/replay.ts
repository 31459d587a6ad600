/** A counterexample to play again, on the same source or on a mended one. */
import { z } from 'zod';
import { counterexampleSchema } from './verdict.ts';

export const replaySchema = counterexampleSchema.pick({ seed: true, schedule: true }).extend({
  /** The rule that it broke. Absent if it showed a crash. */
  invariant: z.string().optional(),
});
export type Replay = z.infer<typeof replaySchema>;

/** How a page names a counterexample. The schedule itself never comes from a browser. */
export const replayChoiceSchema = z.object({
  submission: z.uuid(),
  /** Absent for the execution in which the code threw. */
  rule: z.string().max(200).optional(),
  /** Set for the current step's counterexample. */
  ofStep: z.literal(true).optional(),
});
export type ReplayChoice = z.infer<typeof replayChoiceSchema>;

/**
 * What makes a run a replay: the stored verdict's seed and part, and one of its counterexamples. The run's row holds it
 * in place of the report until there is one, because a lost job is rebuilt from its row alone.
 */
export const replayOrderSchema = z.object({ seed: z.number(), part: z.string().optional(), replay: replaySchema });
export type ReplayOrder = z.infer<typeof replayOrderSchema>;

/** The suite cannot play this schedule: the data is wrong, which is neither our failure nor the submission's. */
export class CannotReplay extends RangeError {}
