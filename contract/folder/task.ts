/** What the site and the workers share about an own kata's check or an assignment's regrade, which is a row of `KataTask`. */
import { z } from 'zod';

/** The payload on `jobChannel` that tells workers of a waiting task. */
export const kataTaskWaits = 'kata-task';

/** One finding. Its texts are plain, and may quote the kata's author. */
export const reportLineSchema = z.object({
  mark: z.enum(['good', 'bad', 'note']),
  text: z.string(),
  details: z.array(z.string()).default([]),
  /** How `grade` shows a problem again: a file within the kata's folder, a seed, and perhaps a part. */
  repeat: z.object({ file: z.string(), seed: z.number(), part: z.string().optional() }).optional(),
});
export type ReportLine = z.infer<typeof reportLineSchema>;

/** The optional parts of a kata that the check judges. */
export const judgedParts = ['steps', 'mutants', 'cheats'] as const;
export type JudgedPart = (typeof judgedParts)[number];

/** What reading a folder has found out about its files, which the check no longer has. */
export const fileRemarksSchema = z.object({
  /** What was ignored, and the near misses. */
  lines: z.array(reportLineSchema).default([]),
  /** As in `WholeKata`. */
  warnsOnly: z.array(z.enum(judgedParts)).default([]),
});
export type FileRemarks = z.infer<typeof fileRemarksSchema>;

/** A mutant that passed the check with some seed, or that few executions hit. Only the kata's staff may see it. */
export const weakSpotSchema = z.object({ mutant: z.string(), kind: z.enum(['missed', 'rare']) });
export type WeakSpot = z.infer<typeof weakSpotSchema>;

/** A check ends as `fit` or `unfit`, and a regrade as `judged`. `judge-failed` is our own failure. */
export const taskOutcomeSchema = z.enum(['fit', 'unfit', 'judged', 'judge-failed']);
export type TaskOutcome = z.infer<typeof taskOutcomeSchema>;
