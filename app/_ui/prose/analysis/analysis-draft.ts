/**
 * Converts between an analysis and a draft's prose. Pure. A draft may be malformed or come from another version of the
 * page.
 */
import { citedIn } from '#content/katas/outage-postmortem/citations.ts';
import type { Analysis } from '#content/katas/outage-postmortem/structure.ts';
import type { Prose } from '#contract/attempt/draft.ts';

export const emptyAnalysis = (incident: string): Analysis => ({
  incident,
  answers: ['', '', '', '', '', ''],
  quotation: '',
  concepts: [],
});

/** Reads this incident's analysis from a draft's prose. A draft about another incident counts as empty. */
export function analysisOf(prose: Prose | null, incident: string): Analysis {
  const empty = emptyAnalysis(incident);
  if (prose === null || prose['incident'] !== incident) return empty;
  const { answers, quotation } = prose;
  const texts = Array.isArray(answers) ? answers : [];
  return withAnswers({
    ...empty,
    answers: empty.answers.map((_, index) => texts[index] ?? '') as Analysis['answers'],
    quotation: typeof quotation === 'string' ? quotation : '',
  });
}

/** Derives the list of concepts from the answers' citations, so that the two can't disagree. */
export const withAnswers = (analysis: Analysis): Analysis => ({ ...analysis, concepts: citedIn(analysis.answers) });

/** Replaces one answer. `index` counts from 0. */
export const withAnswer = (analysis: Analysis, index: number, text: string): Analysis =>
  withAnswers({ ...analysis, answers: analysis.answers.with(index, text) as Analysis['answers'] });

export const proseOf = ({ incident, answers, quotation, concepts }: Analysis): Prose => ({
  incident,
  answers: [...answers],
  quotation,
  concepts: [...concepts],
});
