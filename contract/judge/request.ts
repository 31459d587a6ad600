/** Requests to the judge. */
import { z } from 'zod';
import { languageSchema } from '../language/languages.ts';
import { replaySchema } from '../verdict/replay.ts';
import type { KataFailure } from '../verdict/verdict.ts';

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
  /** Default: the kata's number, or as many as the program's budget of events pays for. */
  schedules: z.number().int().min(1).max(10_000_000).optional(),
  /** Plays this one schedule as it is, instead of exploring and shrinking. `seed` must then be its verdict's. */
  replay: replaySchema.optional(),
});
export type GradeRequest = z.infer<typeof gradeRequestSchema>;

export type RunRequest = Omit<GradeRequest, 'schedules' | 'replay'>;

/** 64 KiB, in UTF-8. */
export const sourceLimitBytes = 65_536;

/** How a folder kata's suite fared on the way to a verdict. It depends on the machine, so it is no part of the verdict. */
export interface SuiteReport {
  /** How close the suite came to a limit on its time, which is 1. */
  share: number;
  /** Set if the suite failed after the submission had. Only the kata's author may see it. */
  failure?: KataFailure | undefined;
}

export type OnSuiteReport = (report: SuiteReport) => void;

/** A *hit* is an execution that crashes or breaks a required rule. */
export interface HitCount {
  hits: number;
  /** How much of a pass's search was played, which is 1 unless the count stopped early. */
  share: number;
}

/** The most memory that a verdict took, and its limit. Both count from what the process held before the job. */
export interface MemoryUse {
  peakMib: number;
  limitMib: number;
  /** Set if the verdict needed extra room for the judge's records. Its peak may then exceed its limit. */
  records?: MemoryUse | undefined;
}
