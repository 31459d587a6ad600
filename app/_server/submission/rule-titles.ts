/** Names rules for people. Addresses and exports use their ids instead. */
import { readRules } from '../../../content/kata-files/read-rules.ts';
import { titleFromId } from '../../../content/words/rule-title.ts';

/** Code is in backticks. */
export type TitleOfRule = (kata: string, rule: string) => string;

/** A rule that today's suite lacks gets a title from its id. */
export async function readRuleTitles(): Promise<TitleOfRule> {
  const rules = new Map(Object.entries(await readRules()));
  return (kata, rule) => rules.get(kata)?.find(({ id }) => id === rule)?.title ?? titleFromId(rule);
}

/** For the middle of a sentence of plain text. */
export const quoted =
  (titleOf: TitleOfRule): TitleOfRule =>
  (kata, rule) =>
    `“${titleOf(kata, rule).replaceAll('`', '')}”`;
