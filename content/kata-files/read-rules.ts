/**
 * Reads the descriptions of each kata's rules, for instructors. Server only. The site imports no suite, so
 * ops/build/write-rules.ts copies them out.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

const ruleWords = z.object({
  /** As verdicts name it: `merge-takes-maximum`. */
  id: z.string(),
  /** The rule in a few words. Here and below, backticks mark code. */
  title: z.string(),
  /** What happened if it broke. */
  headline: z.string().optional(),
  /** Why the rule matters. */
  explanation: z.string(),
  /** The paper and section, or the contract's sentence, that states the rule. Empty for a kata in a folder. */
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
