/** What an actor may read of a kata now: its texts, its rules, and their own last work on it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataTexts, Worded } from '#content/kata-files/material.ts';
import { guidedRules, type RuleGuide } from '#content/kata-text/prompt-outline.ts';
import { bareContracts } from '#content/source/bare-contract.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { maySeeKataTexts, recalls } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { selectLatestWork } from '#domain/work/attempt/detail.ts';
import { listOwnAttempts } from '#domain/work/attempt/own-attempts.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export type SeenTexts =
  | ({ kind: 'shown'; inWordsOf(language: Language): Worded } & KataTexts)
  /** `contracts` have no comments, and only an attempt from memory at this kata gets any. */
  | ({ kind: 'hidden'; message: string } & Pick<KataTexts, 'signatures' | 'contracts'>);

async function selectKnownKata(actor: Actor, slug: string): Promise<Kata> {
  const kata = await selectKata(actor, slug);
  if (kata === undefined) throw new RangeError(`there is no kata ${JSON.stringify(slug)}`);
  return kata;
}

/** The texts of a kata that this actor may see now. Throws if they know of no such kata. */
export async function selectKataTexts(actor: Actor, kata: string): Promise<SeenTexts> {
  const known = await selectKnownKata(actor, kata);
  const usable = mayUseKata(known);
  if (usable.kind === 'denied') return { kind: 'hidden', message: usable.message, signatures: {}, contracts: {} };
  const [material, hidings] = await Promise.all([readMaterial(database(), known), listHidings(asViewer(actor))]);
  const { texts } = material;
  const decision = maySeeKataTexts(hidings, kata);
  if (decision.kind === 'denied') {
    const contracts = recalls(hidings, kata) ? bareContracts(texts.contracts) : {};
    return { kind: 'hidden', message: decision.message, signatures: texts.signatures, contracts };
  }
  // An exam's page must not even carry hints that are off. Each exam has a hiding, so others need no statement.
  const attempts = hidings.length > 0 ? await listOwnAttempts(asViewer(actor), kata) : [];
  const off = attempts.some(({ endedAt, hintsOff }) => endedAt === null && hintsOff) && { hints: [] };
  return { kind: 'shown', ...texts, ...off, inWordsOf: (language) => ({ ...material.textsIn(language), ...off }) };
}

/** The editor's initial content if no attempt is open. Throws if the actor knows of no such kata. */
export const selectPracticeWork = async (actor: Actor, slug: string): Promise<Work> =>
  selectLatestWork(asViewer(actor), await selectKnownKata(actor, slug));

/**
 * Tells a verdict where the prompt states each rule, and which hint helps with it. Null while an attempt from memory
 * hides the kata's texts, and for an unknown kata.
 */
export async function selectRuleGuide(actor: Actor, kata: string): Promise<RuleGuide | null> {
  if (!(await selectKata(actor, kata))) return null;
  const texts = await selectKataTexts(actor, kata);
  return texts.kind === 'shown' ? { kata, rules: guidedRules(texts.inWordsOf('typescript')) } : null;
}
