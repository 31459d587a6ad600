/** How often a group misses a concept, as pages show it. The drill computes it from data that stays on the server. */
import type { ConceptId } from './concept-ids.ts';

export interface MissedConcept {
  concept: ConceptId;
  /** Answers to stories that show it, and how many of them did not name it. */
  answers: number;
  missed: number;
  /** How many learners missed it at least once. */
  learners: number;
  /** The concept picked most often instead. Null if none was. */
  takenFor: { concept: ConceptId; answers: number } | null;
}
