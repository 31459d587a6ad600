/** Access rules for submissions and runs. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Taking over runs the code in the actor's browser, so only its author may do it. */
export const mayTakeOver = (actor: Actor, { owner }: { owner: string }): Decision =>
  owner === actor.id ? allowed : denied('Only the code’s author can play from here.');

export function maySubmit(kata: Kata, language: Language): Decision {
  return kata.languages.includes(language) ? allowed : denied(`“${kata.title}” doesn’t support this language.`);
}
