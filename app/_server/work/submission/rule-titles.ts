/** Names rules for people. Addresses and exports use their ids instead. */
import { readRules, ruleIn } from '#content/kata-files/read-rules.ts';
import { titleFromId } from '#content/words/verdict-titles.ts';
import type { Language } from '#contract/language/languages.ts';

/** Code is in backticks. Without a `language`, the title keeps the suite's own names. */
export type TitleOfRule = (kata: string, rule: string, language?: Language) => string;

/** A rule that today's suite lacks gets a title from its id. */
export async function readRuleTitles(): Promise<TitleOfRule> {
  const rules = new Map(Object.entries(await readRules()));
  const titleOf: TitleOfRule = (kata, rule, language) => {
    const found = rules.get(kata)?.find(({ id }) => id === rule);
    if (found === undefined) return titleFromId(rule);
    return (language ? ruleIn(language, kata, found) : found).title;
  };
  // Rewording reads two tables from disk, and a cohort's page names one rule for many learners.
  const known = new Map<string, string>();
  return (...asked) => {
    const key = asked.join(' ');
    if (!known.has(key)) known.set(key, titleOf(...asked));
    return known.get(key)!;
  };
}

/** For the middle of a sentence of plain text. */
export const quoted =
  (titleOf: TitleOfRule): TitleOfRule =>
  (kata, rule, language) =>
    `“${titleOf(kata, rule, language).replaceAll('`', '')}”`;
