/** The spotting drill's results, as pages show them. The drill computes them from data that stays on the server. */
import type { ConceptId } from './concept.ts';

export interface ConceptAccuracy {
  concept: ConceptId;
  /** Answers to stories that show it. */
  asked: number;
  /** How many of those answers named it. */
  right: number;
  /** How many of the latest ten answers named it, or of all answers if there are fewer. */
  lastTenRight: number;
}
