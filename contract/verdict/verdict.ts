/**
 * The result of judging one submission, and the only value that leaves the judge. Its shape is fixed, because pages,
 * exports and other tools rely on it.
 */
import { z } from 'zod';
import { budgetReportSchema, budgetUseSchema } from './budget.ts';
import { notStartedId } from './stages.ts';
import { traceSchema } from './trace.ts';

/**
 * One decision of a schedule, as data. In any kata, a counterexample's list of them replays it. `kind` is the kata's
 * word for the decision (`local`, `send`, `deliver`, `crash` …), and the other fields are its arguments.
 */
const scheduleEntrySchema = z
  .object({ kind: z.string() })
  .catchall(z.union([z.number(), z.string(), z.boolean(), z.array(z.number())]));
export type ScheduleEntry = z.infer<typeof scheduleEntrySchema>;

export const counterexampleSchema = z.object({
  seed: z.number().int().nonnegative(),
  /** The shrunk schedule. With this seed and the verdict's, it is enough for `grade --replay`. */
  schedule: z.array(scheduleEntrySchema),
  /** Index into `trace.events`. */
  violatedAt: z.number().int().nonnegative(),
  /**
   * Indices into `trace.events`: those that the message cites, in the order of its sentence; the latest one is
   * `violatedAt`.
   */
  causes: z.array(z.number().int().nonnegative()),
  /**
   * For each cause, the index in the message at which its words end. Absent in older verdicts, and if the message cites
   * nothing.
   */
  cited: z.array(z.number().int().nonnegative()).optional().catch(undefined),
  /** The lane of the node that is at fault or waiting, if the last cited event does not tell. */
  atFault: z.number().int().nonnegative().optional(),
  /** How many events the execution had before shrinking. */
  shrunkFrom: z.number().int().nonnegative(),
  trace: traceSchema,
});
export type Counterexample = z.infer<typeof counterexampleSchema>;

/** How a rule broke, and where. */
const breach = {
  /** Its id, such as `single-leader-per-term`. */
  invariant: z.string(),
  /** What happened, in a few words: "Two leaders in one term". Code is in backticks. Absent in older verdicts. */
  headline: z.string().optional(),
  /** One or two sentences: what happened to whom, when, and which rule that breaks. */
  message: z.string(),
  /**
   * The line of the learner's source, from 1, that broke the rule. Absent if that is not certain, and in older
   * verdicts.
   */
  line: z.number().int().positive().optional(),
  /** The function that broke the rule, if the judge does not know the statement. A `line` is then the function's first. */
  within: z.string().optional(),
};

/** A mistake that a folder's suite lists. Its author's `hint` and `step` count from 1. */
const mistakeSchema = z.object({ id: z.string(), hint: z.int().optional(), step: z.int().optional() });
export type NamedMistake = z.infer<typeof mistakeSchema>;

/**
 * The first broken rule that led to a violation, or else a `mistake` under that violation's own rule. It cites events of
 * the violation's counterexample.
 */
const causeSchema = z
  .object({ ...breach, mistake: mistakeSchema.optional() })
  .extend(counterexampleSchema.pick({ causes: true, cited: true }).shape);
export type Cause = z.infer<typeof causeSchema>;

export const violationSchema = z.object({
  ...breach,
  bonus: z.boolean(),
  /** Set if the rule's breach is damage that a user would see, such as two leaders. */
  harm: z.literal(true).optional(),
  /** The id of the first stage in which the rule broke. Absent for a bonus, in a replay and in older verdicts. */
  stage: z.string().optional(),
  /** Set on the one violation that a failed verdict opens with. Read it with `leadOf`. */
  lead: z.literal(true).optional(),
  cause: causeSchema.optional(),
  /** Set if the rule is a budget. The counterexample still replays, but its trace only marks the scene's end. */
  budget: budgetReportSchema.optional(),
  counterexample: counterexampleSchema,
});
export type Violation = z.infer<typeof violationSchema>;

/** A hint that may explain a verdict but broke no rule, such as a missing global that the program tried to use. */
export const remarkSchema = z.object({
  message: z.string(),
  /** In the learner's source, from 1. */
  line: z.number().int().positive().optional(),
});
export type Remark = z.infer<typeof remarkSchema>;

/** `held`: a schedule put the rule to the test, and none broke it. `not-reached`: no schedule put it to the test. */
export const ruleOutcomes = ['broken', 'not-reached', 'held'] as const;

/** One rule's outcome. It carries its title, so that a verdict stays readable after the suite changes. */
export const ruleResultSchema = z.object({
  id: z.string(),
  /** Code is in backticks. */
  title: z.string(),
  bonus: z.boolean(),
  outcome: z.enum(ruleOutcomes),
});
export type RuleResult = z.infer<typeof ruleResultSchema>;

/**
 * Every rule of the suite, worst first. Absent in older verdicts, and if the judge was stopped before it could
 * conclude.
 */
const rules = z.array(ruleResultSchema).optional();

/** One part of a kata that gives credit on the way, such as its `Process` class. */
export const stageResultSchema = z.object({
  id: z.string(),
  /** Code is in backticks. */
  title: z.string(),
  /** `broken` includes a crash. A run judges nothing, so there a stage is only `started` or `not-started`. */
  outcome: z.enum([...ruleOutcomes, 'started', 'not-started']),
  /**
   * Whether it earns its share of the points, which a broken stage may. Only a folder kata's stages say so, and not in
   * older verdicts. Read it with `earnsShare`.
   */
  earns: z.boolean().optional(),
});
export type StageResult = z.infer<typeof stageResultSchema>;

/** In the order in which a learner writes them. Absent if the kata has none, and in older verdicts. */
export const stagesSchema = z.array(stageResultSchema).optional();

/** Why a step's check failed. */
const shortfallSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('violation'), violation: violationSchema }),
  z.object({
    kind: z.literal('crash'),
    error: z.string(),
    line: z.number().int().positive().optional(),
    counterexample: counterexampleSchema.optional(),
  }),
]);
export type Shortfall = z.infer<typeof shortfallSchema>;

/** How far a program has come through its kata's steps, which earn nothing. Read it with `stepsPassed`. */
const stepChecksSchema = z.object({
  /** How many steps each stage has. A stage's last step passes with the stage, and the others have checks. */
  perStage: z.array(z.number().int().positive()),
  /** The first stage that its schedules or its last step's check did not pass, and how many of its checks held. */
  within: z
    .object({ stage: z.string(), held: z.number().int().nonnegative(), shortfall: shortfallSchema.optional() })
    .optional(),
  /**
   * A short execution in which the program does what the last step that passed has brought. Absent if the judge found
   * none, and in older verdicts. Read it with `passedStepSample`.
   */
  sample: traceSchema.optional(),
});
export type StepChecks = z.infer<typeof stepChecksSchema>;

/** Absent if the kata has no steps, in a replay and in older verdicts. */
const steps = stepChecksSchema.optional();

/** Set if nothing is wrong but stages that are not started. Read it with `isUnfinished`. */
export const unfinishedSchema = z.literal(true).optional();

const provenance = {
  kata: z.string(),
  /** Set if only this part of the kata was judged, such as `process`. */
  part: z.string().optional(),
  /** Set if the kata is a cohort's own: the number of the version that judged. */
  version: z.number().int().positive().optional(),
  /** Content hash of the hidden suite, as 12 hex digits. */
  suite: z.string(),
  seed: z.number().int().nonnegative(),
  /** Schedules explored. */
  schedules: z.number().int().nonnegative(),
  /** Events simulated, over all schedules. */
  events: z.number().int().nonnegative(),
  elapsedMs: z.number().nonnegative(),
  /** A hash of every event of every schedule, as 16 hex digits. Empty if nothing ran. */
  traceHash: z.string(),
  /** How often each situation occurred, keyed by words for the learner: `{ 'Messages delivered': 9214 }`. */
  coverage: z.record(z.string(), z.number()),
  /** How many rules the suite checks, not counting bonuses. */
  invariants: z.number().int().nonnegative(),
};

export const rejectionReasons = ['syntax', 'import', 'missing-export', 'too-large'] as const;
export const resources = ['time', 'memory', 'output'] as const;

/** A ceiling on events that a program reached, and the timer or call that made the most. */
const tooManyEventsSchema = z.object({
  ceiling: z.number().int().positive(),
  per: z.enum(['execution', 'verdict']),
  /** The call's name, unless it was a timer. */
  call: z.string().optional(),
  /** The timer's usual delay, in virtual milliseconds. */
  timerMs: z.number().nonnegative().optional(),
  /** In the learner's source, from 1. */
  line: z.number().int().positive().optional(),
});
export type TooManyEvents = z.infer<typeof tooManyEventsSchema>;

/**
 * Verdicts and run reports share the following kinds, which end an execution before it says anything about the rules.
 */
export const crashedSchema = z.object({
  kind: z.literal('crashed'),
  error: z.string(),
  /** In the learner's source, from 1. */
  line: z.number().int().positive().optional(),
  /** Absent if there are none, and in older verdicts. */
  remarks: z.array(remarkSchema).optional(),
});
export const exhaustedSchema = z.object({
  kind: z.literal('exhausted'),
  resource: z.enum(resources),
  /** Milliseconds of CPU time, MiB of memory, or KiB of traces. In older verdicts the KiB include console output. */
  limit: z.number(),
  /** The function that never returned, if the judge could tell. */
  endless: z
    .object({
      /** Empty for an anonymous function. */
      name: z.string(),
      /** Where it begins in the learner's source, from 1. */
      line: z.number().int().positive(),
      /** The schedule in which it was running, from 1. */
      schedule: z.number().int().positive(),
    })
    .optional(),
  /** Set if a count ended the job. The resource is then `time`, and `limit` the CPU time that it could have used. */
  tooManyEvents: tooManyEventsSchema.optional(),
  /** Set if the judge's records of one execution outgrew their budget. The resource is then `output`. */
  records: z.literal(true).optional(),
});
export const rejectedSchema = z.object({
  kind: z.literal('rejected'),
  reason: z.enum(rejectionReasons),
  message: z.string(),
  line: z.number().int().positive().optional(),
  /** From 1. */
  column: z.number().int().positive().optional(),
});
/** Only a kata's author learns how its suite failed, and at which `line` of suite.ts. */
const kataFailureSchema = z.object({ message: z.string(), line: z.number().int().positive().optional() });
export type KataFailure = z.infer<typeof kataFailureSchema>;

export const internalErrorSchema = z.object({
  kind: z.literal('internal-error'),
  id: z.string(),
  /** Set if a folder kata's own suite failed. */
  kataError: kataFailureSchema.optional(),
});

/** In a folder kata: the mean number of messages per request, on so many nodes and without faults. */
const costSchema = z.object({ messagesPerOperation: z.number().nonnegative(), nodes: z.number().int().positive() });
export type Cost = z.infer<typeof costSchema>;

/** All of a folder kata's budgets, in the order of its rules. Absent if it has none. */
export const budgetsSchema = z.array(budgetUseSchema).optional();

export const verdictSchema = z.discriminatedUnion('kind', [
  z.object({
    ...provenance,
    kind: z.literal('passed'),
    bonus: z.array(z.string()),
    bonusViolations: z.array(violationSchema),
    sample: traceSchema,
    cost: costSchema.optional(),
    budgets: budgetsSchema,
    rules,
    stages: stagesSchema,
  }),
  z.object({
    ...provenance,
    kind: z.literal('failed'),
    violations: z.array(violationSchema).min(1),
    /** Absent if there are none, and in older verdicts. */
    remarks: z.array(remarkSchema).optional(),
    rules,
    stages: stagesSchema,
    steps,
    unfinished: unfinishedSchema,
  }),
  crashedSchema.extend({
    ...provenance,
    counterexample: counterexampleSchema.optional(),
    rules,
    stages: stagesSchema,
    steps,
    unfinished: unfinishedSchema,
  }),
  exhaustedSchema.extend(provenance),
  rejectedSchema.extend(provenance),
  internalErrorSchema.extend(provenance),
]);
export type Verdict = z.infer<typeof verdictSchema>;

/** Undefined if the verdict does not list its rules. */
export const rulesOf = (verdict: Verdict): readonly RuleResult[] | undefined =>
  'rules' in verdict ? verdict.rules : undefined;

/** The broken rules that the verdict shows with a counterexample, missed bonuses included. */
export function violationsOf(verdict: Verdict): readonly Violation[] {
  if (verdict.kind === 'failed') return verdict.violations.filter(({ invariant }) => invariant !== notStartedId);
  return verdict.kind === 'passed' ? verdict.bonusViolations : [];
}
