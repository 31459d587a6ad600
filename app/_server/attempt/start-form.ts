/** Starts an attempt from a native form post, which a page sends before it has hydrated. */
import { findKata } from '#content/catalogue.ts';
import { languageSchema } from '#contract/language/languages.ts';
import type { Actor } from '../session/actor.ts';
import type { Refused } from '../refusal.ts';
import { start } from './start.ts';

export type StartPosted =
  /**
   * `path` leads to the attempt's page. Its fragment tells the page that the learner has just begun
   * (app/_ui/attempt/use-arrival-focus).
   */
  { kind: 'open'; path: string } | Refused;

/**
 * `data` holds `kata`, `mode`, `incident` if the kata has incidents, and the `language` that the page should open in.
 */
export async function startByForm(actor: Actor | null, data: FormData): Promise<StartPosted> {
  const given = Object.fromEntries(['kata', 'mode', 'incident'].map((name) => [name, data.get(name) ?? undefined]));
  const answer = await start(actor, { ...given, language: languageSchema.safeParse(data.get('language')).data });
  if (answer.kind === 'refused') return answer;
  const { kata, incident } = answer.attempt;
  const language = findKata(kata)?.languages.find((one) => one === data.get('language'));
  const page = incident === null ? `/katas/${kata}` : `/katas/${kata}/${incident}`;
  return { kind: 'open', path: `${page}${language === undefined ? '' : `?language=${language}`}#begun` };
}
