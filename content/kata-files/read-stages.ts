/** Reads the stages of each kata that we ship. Server only. ops/build/write-rules.ts copies them out of the suites. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { stageResultSchema } from '#contract/verdict/verdict.ts';

export const stageNamesSchema = z.array(stageResultSchema.pick({ id: true, title: true }));
export type StageNames = z.infer<typeof stageNamesSchema>;

/** By kata, in the order in which a learner builds them. */
export async function readStages(): Promise<ReadonlyMap<string, StageNames>> {
  const text = await readFile(join(process.cwd(), 'content', 'generated', 'stages.json'), 'utf8');
  return new Map(Object.entries(z.record(z.string(), stageNamesSchema).parse(JSON.parse(text))));
}
