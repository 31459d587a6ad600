/** One glossary entry. It is public. */
import type { ConceptId } from './concept-ids.ts';

export interface Concept {
  id: ConceptId;
  name: string;
  /** Two to four sentences. */
  definition: string;
  /** Completes "It applies when …": what a story must contain to show this concept. */
  atWorkWhere: string;
  /**
   * A story of it going wrong, in 60 to 120 words. It is invented, because telling a real incident under its concept's
   * name would answer the postmortem kata's questions.
   */
  goesWrong: string;
  /** Slugs of up to four postmortem incidents worth reading with this concept in mind. It is a selection, not a key. */
  incidents: readonly string[];
  /** The original source. */
  source: { what: string; where: string };
  confusedWith: readonly { id: ConceptId; difference: string }[];
}
