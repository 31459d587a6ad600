/**
 * One invented outage for the spotting drill, with its answer. The answer stays on the server until the learner has
 * given theirs.
 */
import type { ConceptId } from '#content/concepts/concept.ts';

export interface SpottingStory {
  /** Goes to the browser, so it names the scene and never the concept. */
  id: string;
  /** 60 to 120 words, without the concept's name or its buzzwords. */
  text: string;
  /** The concepts it shows. Give two only if the story can't be told with either alone. */
  concepts: readonly [ConceptId] | readonly [ConceptId, ConceptId];
  /** Tempting answers, each with the reason it is wrong. */
  tempting: readonly { id: ConceptId; why: string }[];
  /** Why the right answer is right. */
  why: string;
}
