/** How many of an analysis's claims hold. Pure. */
import { countClaims, meetsBar, type ClaimCount } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import type { WritingText } from './texts.ts';

export interface WrittenClaims extends ClaimCount {
  /** Its writer cannot accept this version. Only a listed incident has such a bar. */
  tooFew: boolean;
}

/** Null without a key, and for a text without claims, such as an earlier version's. */
export function countWrittenClaims(text: WritingText, rubric: Rubric | null): WrittenClaims | null {
  if (text.kind !== 'analysis' || text.analysis.claims === undefined || !rubric?.keys) return null;
  const count = countClaims(text.analysis.claims, rubric.keys);
  return { ...count, tooFew: !meetsBar(count) && !isAddedIncident(text.analysis.incident) };
}
