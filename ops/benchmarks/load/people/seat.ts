/** What a learner brings to the workbench. */
import type { Language } from '#contract/language/languages.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Dialect } from './dialect.ts';
import type { Candidate, Tour } from './tour.ts';
import type { Visitor } from './visit.ts';

export interface Seat extends Visitor {
  dialect: Dialect;
  kata: string;
  language: Language;
  tour: Tour;
  /** Spreads the editor's retries. */
  random: Pick<Random, 'fraction'>;
  /** Set if they sit an exam. Their browser is then not signed in yet. */
  candidate?: Candidate;
}
