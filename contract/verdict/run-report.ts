/**
 * The result of a run: one execution of the visible scenario, or of a counterexample's schedule. It is never recorded
 * as a submission.
 */
import { z } from 'zod';
import { traceSchema } from './trace.ts';
import {
  budgetsSchema,
  counterexampleSchema,
  crashedSchema,
  exhaustedSchema,
  internalErrorSchema,
  rejectedSchema,
  remarkSchema,
  ruleResultSchema,
  stagesSchema,
  unfinishedSchema,
  violationSchema,
} from './verdict.ts';

const common = {
  kata: z.string(),
  seed: z.number().int().nonnegative(),
  elapsedMs: z.number().nonnegative(),
  /** What the code printed, or its start and end if it was long. Line numbers refer to the learner's source. */
  console: z.string(),
};

/** What happened in the visible scenario, by the world's public checks. It cites events as a violation does. */
const runSummarySchema = counterexampleSchema.pick({ causes: true, cited: true }).extend({
  /** `harm`: a check failed, at the latest cited event. `short`: none did, but the program left its job undone. */
  outcome: z.enum(['fine', 'short', 'harm']),
  /** "Charged twice". */
  headline: z.string(),
  message: z.string(),
});
export type RunSummary = z.infer<typeof runSummarySchema>;

export const runReportSchema = z.discriminatedUnion('kind', [
  z.object({
    ...common,
    kind: z.literal('ran'),
    /** The submission's own trace, if its shape was readable. */
    trace: traceSchema,
    /** Absent in older reports, and if the world has no checks. */
    summary: runSummarySchema.optional(),
    /**
     * The submission's answer to "which events are concurrent", as pairs of indices into `trace.events`. Absent if the
     * kata does not ask that.
     */
    pairs: z.array(z.tuple([z.number().int(), z.number().int()])).optional(),
    /** A sentence for each part of the answer that breaks the contract. Empty for a well-formed answer. */
    complaints: z.array(z.string()),
    remarks: z.array(remarkSchema).optional(),
    /** A folder kata's run also plays its scenes, once the visible scenario has kept every rule. */
    budgets: budgetsSchema,
    stages: stagesSchema,
  }),
  crashedSchema.extend({ ...common, stages: stagesSchema, unfinished: unfinishedSchema }),
  exhaustedSchema.extend(common),
  rejectedSchema.extend(common),
  internalErrorSchema.extend(common),
]);
export type RunReport = z.infer<typeof runReportSchema>;

/** What a replayed schedule led to. A report names no other rules: in an attempt from memory they are hidden. */
const findingSchema = z.discriminatedUnion('kind', [
  /** The replayed rule if it broke again, or else the required rule that a verdict would open with. */
  z.object({ kind: z.literal('broken'), title: z.string(), violation: violationSchema }),
  crashedSchema.extend({ counterexample: counterexampleSchema.optional() }),
  /** A rule about the source's text has no execution, and so no trace. */
  z.object({ kind: z.literal('nothing'), trace: traceSchema.optional() }),
]);
export type ReplayFinding = z.infer<typeof findingSchema>;

const { kata, elapsedMs } = common;

const replayReportSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('replayed'),
    kata,
    elapsedMs,
    /** The rule that the counterexample broke, and how it did this time. Absent if the counterexample was a crash. */
    rule: ruleResultSchema.optional(),
    found: findingSchema,
  }),
  /** Today's suite cannot read the stored schedule. */
  z.object({ kind: z.literal('unplayable'), kata }),
]);

/** What a run's row holds in the end. A replay that is rejected or exceeds a limit ends like any other run. */
export const runOutcomeSchema = z.discriminatedUnion('kind', [runReportSchema, replayReportSchema]);
export type RunOutcome = z.infer<typeof runOutcomeSchema>;
