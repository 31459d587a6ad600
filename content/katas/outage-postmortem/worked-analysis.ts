/** How the kata opens, as written in worked-analysis.yaml: why it matters, and a short analysis of one report. */
import type { ConceptId } from '#content/concepts/concept.ts';
import * as written from '#content/prose/generated/public/worked-analysis.ts';
import type { Claims } from './claims.ts';
import type { Question } from './questions.ts';

/** Markdown paragraphs. */
export const why: readonly string[] = written.why;

/** Its answers are public, so a learner cannot choose it. */
export const workedReport = written.report;

export const workedStory: string = written.story;

interface WorkedAnswer {
  claims: Claims;
  answer: string;
  /** The publisher's words. */
  quotation?: string;
  concepts: readonly ConceptId[];
}

export const workedAnswers: Readonly<Record<Question['id'], WorkedAnswer>> = written.answers;
