/** Which languages the site offers. An optional one needs an operator to add it to a worker. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';

type Offered = Pick<Actor, 'addedLanguages'>;

export const isOffered = ({ addedLanguages = [] }: Offered, language: Language): boolean =>
  !languageTraits[language].optional || addedLanguages.includes(language);

/** The kata with only the languages on offer. Use it to suggest a language, and never to read earlier work. */
export const asOffered = (actor: Offered, kata: Kata): Kata => ({
  ...kata,
  languages: kata.languages.filter((language) => isOffered(actor, language)),
});

export const notOfferedWords = (language: Language): string =>
  `${languageTraits[language].name} isn’t available on this site right now.`;
