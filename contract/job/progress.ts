/** One message of a submission's or run's event stream. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { instructorNoteSchema } from '../teaching/announcements.ts';
import { solutionCostsSchema } from '../verdict/budget.ts';
import { changeSchema } from '../verdict/change.ts';
import { lessonSchema } from '../verdict/lesson.ts';
import { runOutcomeSchema } from '../verdict/run-report.ts';
import { ruleOutcomes, verdictSchema } from '../verdict/verdict.ts';

const queued = z.object({
  kind: z.literal('queued'),
  /**
   * How many jobs, of any account, are being judged or queued before this one. A run counts only runs. The server
   * always sends it, but a page that has just sent its job does not know it yet.
   */
  ahead: z.number().int().nonnegative().optional(),
  /** Others go first, because the sender has recently used too much judging time (turns.ts). */
  overBudget: z.boolean().optional(),
  /** The job's language, if no running worker has it. The job waits until one does. */
  lacks: languageSchema.optional(),
});
const running = z.object({
  kind: z.literal('running'),
  /** Schedules explored. */
  schedules: z.number().int().nonnegative(),
  /** Schedules to explore; 0 while unknown. For a kata in a folder, it is an estimate that may change. */
  of: z.number().int().nonnegative(),
});

/** The reader has a from-memory attempt open, so this many required rules were removed from the verdict's list. */
const ruleNotesSchema = z.object({
  kind: z.literal('withheld'),
  counts: z.record(z.enum(ruleOutcomes), z.number().int().nonnegative()),
});
export type RuleNotes = z.infer<typeof ruleNotesSchema>;

/** Today's words for the rules that a verdict shows as broken, by id. `why` says why the rule matters. */
const explainedSchema = z.record(
  z.string(),
  z.object({ title: z.string(), headline: z.string().optional(), why: z.string() }),
);
export type Explained = z.infer<typeof explainedSchema>;

export const submissionStateSchema = z.discriminatedUnion('kind', [
  queued,
  running,
  z.object({
    kind: z.literal('done'),
    verdict: verdictSchema,
    ruleNotes: ruleNotesSchema.optional(),
    explained: explainedSchema.optional(),
    /** Only beside a pass that has budgets. */
    solutionCosts: solutionCostsSchema.optional(),
    /** Since the attempt's previous verdict. */
    changes: z.array(changeSchema).optional(),
    /** Only in practice. Elsewhere the verdict has no `steps` either. */
    lesson: lessonSchema.optional(),
    /** Only for the submission's own learner. */
    instructorNotes: z.array(instructorNoteSchema).optional(),
  }),
]);
export type SubmissionState = z.infer<typeof submissionStateSchema>;

export const runStateSchema = z.discriminatedUnion('kind', [
  queued,
  running,
  z.object({ kind: z.literal('done'), report: runOutcomeSchema }),
]);
export type RunState = z.infer<typeof runStateSchema>;
