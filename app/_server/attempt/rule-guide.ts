/** Tells a verdict where the prompt states each rule, and which hint helps with it. */
import { findKata } from '#content/catalogue.ts';
import { guidedRules, type RuleGuide } from '#content/kata-files/markers.ts';
import type { Actor } from '../session/actor.ts';
import { selectKataTexts } from './queries.ts';

/** Null while an attempt from memory hides the kata's texts, and for a kata that is not open. */
export async function selectRuleGuide(actor: Actor, kata: string): Promise<RuleGuide | null> {
  if (findKata(kata)?.status !== 'open') return null;
  const texts = await selectKataTexts(actor, kata);
  return texts.kind === 'shown' ? { kata, rules: guidedRules(texts) } : null;
}
