/** What the workbench and the site say to each other about submissions and runs, apart from their event streams. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import type { ShownOutcome } from '../verdict/shown-outcome.ts';
import type { Verdict } from '../verdict/verdict.ts';
import type { Job } from './queue.ts';

/** Where a job is posted. Its event stream is at `ID/events` below that. */
export const jobAddresses = {
  submission: '/api/submissions',
  run: '/api/runs',
} as const satisfies Record<Job['kind'], string>;

export const submitAnswerSchema = z.discriminatedUnion('kind', [
  /** `attempt` is the attempt that received the work. */
  z.object({ kind: z.literal('accepted'), id: z.uuid(), attempt: z.uuid() }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
export type SubmitAnswer = z.infer<typeof submitAnswerSchema>;

/** Where the reader's own submissions to a kata are listed. */
export const submissionsAddress = (kata: string): string => `/api/katas/${kata}/submissions`;

const submissionRowSchema = z.object({
  id: z.uuid(),
  kata: z.string(),
  language: languageSchema,
  createdAt: z.coerce.date(),
  state: z.enum(['queued', 'running', 'done']),
  outcome: z.custom<Verdict['kind']>((kind) => typeof kind === 'string').nullable(),
  /** The first broken rule, or the error; null if there is none. */
  headline: z.string().nullable(),
  /** What pages call the outcome. */
  shown: z.custom<ShownOutcome>((kind) => typeof kind === 'string').nullable(),
  /** "2 of 5 stages passed", which pages show in place of "Failed". */
  headway: z.string().nullish(),
  /** In practice: how many of the kata's steps pass, unless all do. */
  steps: z.object({ passed: z.number(), of: z.number() }).nullish(),
  /**
   * With `steps`: where it leaves the lesson. `current` is the index of the step being written, and `opensOnFailure` says
   * that this submission reached that step, and that its verdict shows how the code fails there.
   */
  lesson: z.object({ current: z.number(), opensOnFailure: z.boolean() }).optional(),
  /**
   * What the verdict opens with, if those are our words: a headline, the stages that are not started, or the part
   * that passed. Code is in backticks.
   */
  summary: z.string().nullable(),
  /** Schedules explored. */
  schedules: z.number(),
  attempt: z.uuid(),
  by: z.enum(['learner', 'deadline']),
  pastedPercent: z.number().nullable(),
  /** A regrade replaced its verdict: an older suite's failure, or an internal error. */
  regraded: z.boolean(),
});
export type SubmissionRow = z.infer<typeof submissionRowSchema>;

/** Newest first. */
export const submissionListSchema = z.object({ submissions: z.array(submissionRowSchema) });

/** How many submissions the workbench lists per learner and kata. */
export const listedMax = 100;
