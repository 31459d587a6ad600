/** Requests to the judge. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { replaySchema } from '../verdict/replay.ts';

/** Seeds fit into 32 bits, so that a person can type one. */
export const seedSchema = z.number().int().min(0).max(0xffff_ffff);

export const gradeRequestSchema = z.object({
  kata: z.string(),
  /** Judges only this part of the kata, with a suite of its own. Default: the whole kata. */
  part: z.string().optional(),
  language: languageSchema,
  source: z.string(),
  /**
   * Default: a hash of suite and source, keyed by the installation's secret (`grade` at a terminal uses no key). Within
   * one installation, the same submission always gets the same verdict.
   */
  seed: seedSchema.optional(),
  /** Default: the kata's number, or fewer for a program that spends its budget of events. */
  schedules: z.number().int().min(1).max(10_000_000).optional(),
  /** Plays this one schedule as it is, instead of exploring and shrinking. `seed` must then be its verdict's. */
  replay: replaySchema.optional(),
});
export type GradeRequest = z.infer<typeof gradeRequestSchema>;

export type RunRequest = Omit<GradeRequest, 'schedules' | 'replay'>;

/** 64 KiB, in UTF-8. */
export const sourceLimitBytes = 65_536;
