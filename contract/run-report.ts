/**
 * The result of Run: one execution of the visible scenario. It is never recorded as a submission or checked against a
 * rule.
 */
import { z } from 'zod';
import { traceSchema } from './trace.ts';
import {
  crashedSchema,
  exhaustedSchema,
  internalErrorSchema,
  rejectedSchema,
  remarkSchema,
  stagesSchema,
  unfinishedSchema,
} from './verdict.ts';

const common = {
  kata: z.string(),
  seed: z.number().int().nonnegative(),
  elapsedMs: z.number().nonnegative(),
  /** What the code printed, or its start and end if it was long. Line numbers refer to the learner's source. */
  console: z.string(),
};

export const runReportSchema = z.discriminatedUnion('kind', [
  z.object({
    ...common,
    kind: z.literal('ran'),
    /** The submission's own trace, if its shape was readable. */
    trace: traceSchema,
    /**
     * The submission's answer to "which events are concurrent", as pairs of indices into `trace.events`. Absent if the
     * kata does not ask that.
     */
    pairs: z.array(z.tuple([z.number().int(), z.number().int()])).optional(),
    /** A sentence for each part of the answer that breaks the contract. Empty for a well-formed answer. */
    complaints: z.array(z.string()),
    remarks: z.array(remarkSchema).optional(),
    stages: stagesSchema,
  }),
  crashedSchema.extend({ ...common, stages: stagesSchema, unfinished: unfinishedSchema }),
  exhaustedSchema.extend(common),
  rejectedSchema.extend(common),
  internalErrorSchema.extend(common),
]);
export type RunReport = z.infer<typeof runReportSchema>;
