/** How far a submission got through its kata's stages. Pure. */
import { z } from 'zod';
import { stageResultSchema, type StageResult } from '#contract/verdict/verdict.ts';

export interface Progress {
  /** Whether nothing is wrong but stages that are not started. */
  unfinished: boolean;
  /** Of the `stages` that its verdict lists, `started` are started and `held` hold. */
  stages: number;
  started: number;
  held: number;
  /** The ids of the rules that hold, if only some of the kata was judged. Null if all of it was. */
  heldRules: readonly string[] | null;
}

const columnSchema = z.object({
  unfinished: z.boolean(),
  stages: z.array(stageResultSchema.shape.outcome),
  held: z.array(z.string()).optional(),
});

/** Reads a submission's `progress` column. Undefined if its verdict has no stages, or is a whole pass. */
export function progressIn(column: unknown): Progress | undefined {
  const read = columnSchema.safeParse(column).data;
  return (
    read && {
      unfinished: read.unfinished,
      stages: read.stages.length,
      started: read.stages.filter((outcome) => outcome !== 'not-started').length,
      held: read.stages.filter((outcome) => outcome === 'held').length,
      heldRules: read.held ?? null,
    }
  );
}

/** Each stage's outcome in that column, by position. */
export const outcomesIn = (column: unknown): StageResult['outcome'][] | undefined =>
  columnSchema.safeParse(column).data?.stages;

/** The count before "stages": "2 of 4". Null if no stage holds yet, or if there is only one, as in a part. */
export const stagesHeld = (progress: Progress | undefined): string | null =>
  progress && progress.held > 0 && progress.stages > 1 ? `${progress.held} of ${progress.stages}` : null;
