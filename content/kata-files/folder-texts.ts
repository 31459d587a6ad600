/** The texts that a kata in a folder gets from its description. Pure. */
import type { Description } from '#contract/folder/description.ts';
import { type Language, languages } from '#contract/language/languages.ts';
import { contractOf, finePrintOf, signaturesOf, starterOf } from '../families/folder/contracts/index.ts';
import type { RuleWords } from './read-rules.ts';

/** All that a task says, as one string. A page shows the author's part and ours from trees of their own. */
export function folderPrompt(description: Description, written: string): string {
  const text = written.trim();
  const title = text.startsWith('# ') ? [] : [`# ${description.title}`];
  return [...title, text, finePrintOf(description)].join('\n\n');
}

/** They come from its kata.json, because its suite runs only in the sandbox. */
export const folderRules = ({ rules }: Description): RuleWords[] =>
  Object.entries(rules).map(([id, rule]) => ({ id, ...rule, source: '', bonus: false }));

type InEveryLanguage = Partial<Record<Language, string>>;

export interface OwnStarter {
  language: Language;
  source: string;
}

/** The signatures never come from the author's starters, because a page shows them while the task is hidden. */
export function folderCode(
  description: Description,
  own: readonly OwnStarter[] = [],
): Record<'contracts' | 'starters' | 'signatures', InEveryLanguage> & { hasOwnStarters?: true } {
  const each = (write: typeof contractOf): InEveryLanguage =>
    Object.fromEntries(languages.map((language) => [language, write(description, language)]));
  const starters = { ...each(starterOf), ...Object.fromEntries(own.map(({ language, source }) => [language, source])) };
  return {
    contracts: each(contractOf),
    starters,
    signatures: each(signaturesOf),
    ...(own.length > 0 && { hasOwnStarters: true }),
  };
}
