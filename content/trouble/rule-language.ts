/** Chooses the language whose names a page uses for a rule, if the page sums up many learners' work. Pure. */
import { type Language, languageTraits, languages } from '#contract/language/languages.ts';
import type { Try } from './stuck.ts';

export interface TryInLanguage extends Try {
  language: Language;
}

/**
 * The language in which most learners last broke the rule, so that it has a counterexample to show. If nobody broke it,
 * their latest tries decide. `learners` holds each one's tries of the rule's kata, oldest first.
 */
export function languageOfRule(rule: string, learners: readonly (readonly TryInLanguage[])[]): Language {
  const breaking = learners.flatMap((tries) => tries.findLast(({ rules }) => rules.includes(rule)) ?? []);
  const votes = breaking.length > 0 ? breaking : learners.flatMap((tries) => tries.at(-1) ?? []);
  return commonestLanguage(votes.map(({ language }) => language));
}

/** A family counts as its first language, and ties go to the first. */
export function commonestLanguage(votes: readonly Language[]): Language {
  const byFamily = Map.groupBy(votes, (language) => languageTraits[language].family);
  const votesFor = (one: Language): number => byFamily.get(languageTraits[one].family)?.length ?? 0;
  return languages.reduce((best, one) => (votesFor(one) > votesFor(best) ? one : best));
}

/** The languages that share this one's names, itself included. */
export const familyOf = (language: Language): Language[] =>
  languages.filter((other) => languageTraits[other].family === languageTraits[language].family);
