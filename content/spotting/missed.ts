/** Finds the concepts that a group misses in the drill, from all its answers. */
import { conceptIds, isConceptId, type ConceptId } from '../concepts/concept.ts';
import type { MissedConcept } from '../concepts/spotting-results.ts';
import { findStory } from './stories/stories.ts';

/** One answer to one story, with how often it was given and by which learners. */
export interface AlikeAnswers {
  /** The story's id. */
  story: string;
  picked: readonly string[];
  answers: number;
  /** Account ids, without duplicates. */
  learners: readonly string[];
}

/**
 * Returns the most missed concepts first, leaving out those never asked. It counts as accuracy.ts does: a story's
 * two concepts count separately, and an answer with too many picks names none.
 */
export function missedConcepts(alike: readonly AlikeAnswers[]): MissedConcept[] {
  const counts = new Map<
    ConceptId,
    { answers: number; missed: number; by: Set<string>; for: Map<ConceptId, number> }
  >();
  for (const { story, picked, answers, learners } of alike) {
    const shown: readonly ConceptId[] = findStory(story)?.concepts ?? [];
    const others = [...new Set(picked)].filter(isConceptId).filter((id) => !shown.includes(id));
    for (const concept of shown) {
      const count = counts.get(concept) ?? { answers: 0, missed: 0, by: new Set(), for: new Map() };
      counts.set(concept, count);
      count.answers += answers;
      if (picked.includes(concept) && new Set(picked).size <= shown.length) continue;
      count.missed += answers;
      for (const learner of learners) count.by.add(learner);
      for (const other of others) count.for.set(other, (count.for.get(other) ?? 0) + answers);
    }
  }
  return conceptIds
    .flatMap((concept) => {
      const count = counts.get(concept);
      if (!count) return [];
      const { answers, missed } = count;
      return { concept, answers, missed, learners: count.by.size, takenFor: mostOften(count.for) };
    })
    .toSorted((one, other) => other.missed - one.missed);
}

function mostOften(counts: ReadonlyMap<ConceptId, number>): MissedConcept['takenFor'] {
  const [most] = [...counts].toSorted(([, one], [, other]) => other - one);
  return most ? { concept: most[0], answers: most[1] } : null;
}
