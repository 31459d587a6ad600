/** What a learner may claim on each question, as written in questions.yaml. */
import type { ConceptId } from '#content/concepts/concept.ts';
import { concepts } from '#content/concepts/concepts.ts';
import { choices as written } from '#content/prose/generated/public/choices.ts';
import type { Question } from './questions.ts';

export interface Choice {
  /** Unique across the questions. Analyses and instructors' keys store it, so never reuse it. */
  id: string;
  name: string;
  /** It is part of the claim. */
  fact?: string;
  /** Where a learner who chose it wrongly can read more. */
  concept: ConceptId;
}

interface WrittenChoices {
  /** For those choices that name none of their own. */
  concept: ConceptId;
  choices: readonly (Omit<Choice, 'concept'> & Partial<Choice>)[];
}

const withConcepts = ({ concept, choices }: WrittenChoices): Choice[] =>
  choices.map((choice) => ({ concept, ...choice }));

export const choices: Readonly<Record<Question['id'], readonly Choice[]>> = {
  fallacy: withConcepts(written.fallacy),
  'failure-model': withConcepts(written['failure-model']),
  time: withConcepts(written.time),
  detector: withConcepts(written.detector),
  consensus: withConcepts(written.consensus),
  prevention: concepts.map(({ id, name }) => ({ id, name, concept: id })),
};

/** In their traditional order. */
export const eightFallacies = choices.fallacy.slice(0, 8).map(({ name }) => name);
