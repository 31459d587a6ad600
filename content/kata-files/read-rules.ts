/**
 * What the rules of a kata say, for those who teach it. Server only. The site imports no suite; ops/write-rules.ts copies out these words.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

const ruleWords = z.object({
  /** As verdicts name it: `merge-takes-maximum`. */
  id: z.string(),
  /** The rule in a few words; here and below, code stands in backticks. */
  title: z.string(),
  /** Why it is one. */
  explanation: z.string(),
  /** The paper and section that says so, or the sentence of the contract. */
  source: z.string(),
  /** Reported, but never fails a submission. */
  bonus: z.boolean(),
});
export type RuleWords = z.infer<typeof ruleWords>;

export const rulesSchema = z.record(z.string(), z.array(ruleWords));

/** By kata, worst first. */
export async function readRules(): Promise<z.infer<typeof rulesSchema>> {
  const text = await readFile(join(process.cwd(), 'content', 'generated', 'rules.json'), 'utf8');
  return rulesSchema.parse(JSON.parse(text));
}

/** Undefined where the kata has no such rule. */
export const findRule = async (kata: string, rule: string): Promise<RuleWords | undefined> =>
  new Map(Object.entries(await readRules())).get(kata)?.find(({ id }) => id === rule);
