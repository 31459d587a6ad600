/**
 * Converts between an analysis and a draft's prose. Pure. A draft may be malformed or come from another version of the
 * page.
 */
import { knownClaims } from '#content/katas/outage-postmortem/claims.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { Prose } from '#contract/attempt/draft.ts';

export const emptyAnalysis = (incident: string): Analysis => ({
  incident,
  answers: ['', '', '', '', '', ''],
  quotation: '',
  claims: [],
});

/** Reads this incident's analysis from a draft's prose. A draft about another incident counts as empty. */
export function analysisOf(prose: Prose | null, incident: string): Analysis {
  const empty = emptyAnalysis(incident);
  if (prose === null || prose['incident'] !== incident) return empty;
  const { answers, quotation, claims } = prose;
  const texts = Array.isArray(answers) ? answers : [];
  return {
    ...empty,
    answers: empty.answers.map((_, index) => texts[index] ?? '') as Analysis['answers'],
    quotation: typeof quotation === 'string' ? quotation : '',
    claims: Array.isArray(claims) ? knownClaims(claims) : [],
  };
}

/** Replaces one answer. `index` counts from 0. */
export const withAnswer = (analysis: Analysis, index: number, text: string): Analysis => ({
  ...analysis,
  answers: analysis.answers.with(index, text) as Analysis['answers'],
});

export const proseOf = ({ incident, answers, quotation, claims = [] }: Analysis): Prose => ({
  incident,
  answers: [...answers],
  quotation,
  claims: [...claims],
});
