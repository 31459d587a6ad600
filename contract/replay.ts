/** A counterexample to play again, on the same source or on a mended one. */
import { z } from 'zod';
import { counterexampleSchema } from './verdict.ts';

export const replaySchema = counterexampleSchema.pick({ seed: true, schedule: true }).extend({
  /** The rule that it broke. Absent if it showed a crash. */
  invariant: z.string().optional(),
});
export type Replay = z.infer<typeof replaySchema>;

/** The suite cannot play this schedule: the data is wrong, which is neither our failure nor the submission's. */
export class CannotReplay extends RangeError {}
