/** Access rules for submissions and runs. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Taking over runs the code in the actor's browser, so only its author may do it. */
export const mayTakeOver = (actor: Actor, { owner }: { owner: string }): Decision =>
  owner === actor.id ? allowed : denied('Only the code’s author can play from here.');

/** Denies a kata that is not released yet, and a language that the kata does not offer. */
export function maySubmit(kata: Kata, language: Language): Decision {
  if (kata.status === 'coming') return denied(`“${kata.title}” isn’t available yet.`);
  return kata.languages.includes(language) ? allowed : denied(`“${kata.title}” doesn’t support this language.`);
}
