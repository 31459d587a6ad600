/** Computes spotting accuracy per concept from a learner's answers. */
import { conceptIds, type ConceptId } from '../concepts/concept.ts';
import type { ConceptAccuracy } from '../concepts/spotting-results.ts';
import { findStory } from './stories/stories.ts';

/** The parts of an answer that accuracy needs. */
export interface PickedAnswer {
  /** The story's id. */
  story: string;
  picked: readonly string[];
  /** ms since 1970. */
  answeredAt: number;
}

/**
 * Returns all fifteen concepts in glossary order, including those never asked. If a story shows two, each counts
 * separately. An answer with too many picks names no concept, and answers to a removed story are ignored.
 */
export function accuracyByConcept(answers: readonly PickedAnswer[]): ConceptAccuracy[] {
  const tried = new Map<ConceptId, boolean[]>(conceptIds.map((id) => [id, []]));
  for (const { story, picked } of [...answers].sort((a, b) => a.answeredAt - b.answeredAt)) {
    const shown = findStory(story)?.concepts ?? [];
    for (const id of shown) tried.get(id)?.push(picked.includes(id) && new Set(picked).size <= shown.length);
  }
  return [...tried].map(([concept, named]) => ({
    concept,
    asked: named.length,
    right: named.filter(Boolean).length,
    lastTenRight: named.slice(-10).filter(Boolean).length,
  }));
}
