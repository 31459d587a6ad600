/** Searches the concepts as the learner types. Pure. */
import type { Concept } from '#content/concepts/concept.ts';
import { concepts } from '#content/concepts/concepts.ts';

/** Matches the number or the start of any word in the name. An empty query returns all concepts in glossary order. */
export function findConcepts(query: string): readonly Concept[] {
  const wanted = query.toLowerCase();
  return concepts.filter(
    ({ name }, index) =>
      `${index + 1}`.startsWith(wanted) ||
      name
        .toLowerCase()
        .split(/[^\p{L}\p{N}]+/u)
        .some((word) => word.startsWith(wanted)),
  );
}
