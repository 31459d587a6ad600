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
export function judgeSpotting(vignette: SpottingStory, picked: readonly string[]): SpottingVerdict {
  const picks = new Set(picked);
  const met = vignette.concepts.filter((id) => picks.has(id));
  const missed = vignette.concepts.filter((id) => !picks.has(id));
  const wrong = [...picks]
    .filter((id) => !vignette.concepts.some((shown) => shown === id))
    .map((id) => ({ id, why: whyWrong(vignette, id) }));
  return { right: missed.length === 0 && wrong.length === 0, met, missed, wrong };
}

/** The author's reason if the author foresaw this pick, otherwise what the story would need to contain. */
function whyWrong(vignette: SpottingStory, id: string): string {
  if (!isConceptId(id)) return 'There is no such concept.';
  const foreseen = vignette.tempting.find((tempting) => tempting.id === id);
  return foreseen?.why ?? `It applies when ${conceptOf(id).atWorkWhere}. That isn’t the main issue in this story.`;
}
