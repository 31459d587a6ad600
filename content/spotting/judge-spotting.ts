/** Judges one answer of the spotting drill. */
import { isConceptId, type ConceptId } from '../concepts/concept.ts';
import { conceptOf } from '../concepts/concepts.ts';
import type { SpottingStory } from './stories/story.ts';

export interface SpottingVerdict {
  /** True if the answer names every concept shown and no others. */
  right: boolean;
  met: ConceptId[];
  missed: ConceptId[];
  /** Picks that the story doesn't show, in the order picked, each with the reason. */
  wrong: { id: string; why: string }[];
}

/** `picked` holds unchecked ids. An unknown id is simply wrong, and a repeated one counts once. */
export function judgeSpotting(story: SpottingStory, picked: readonly string[]): SpottingVerdict {
  const picks = new Set(picked);
  const met = story.concepts.filter((id) => picks.has(id));
  const missed = story.concepts.filter((id) => !picks.has(id));
  const wrong = [...picks]
    .filter((id) => !story.concepts.some((shown) => shown === id))
    .map((id) => ({ id, why: whyWrong(story, id) }));
  return { right: missed.length === 0 && wrong.length === 0, met, missed, wrong };
}

/** The author's reason if the author foresaw this pick, otherwise what the story would need to contain. */
function whyWrong(story: SpottingStory, id: string): string {
  if (!isConceptId(id)) return 'There is no such concept.';
  const foreseen = story.tempting.find((tempting) => tempting.id === id);
  return foreseen?.why ?? `It applies when ${conceptOf(id).atWorkWhere}. That isn’t the main issue in this story.`;
}
