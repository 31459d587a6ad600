/** The parts of the completion standard that a kata declares in its kata.ts. */

/** The evidence that meets a requirement. demands.ts evaluates each kind. */
type Demand = 'pass' | 'two-passes-one-from-memory' | 'pass-with-argument' | 'two-analyses' | 'explanations';

export interface Requirement {
  /** Records of completion and export columns store it, so never change or reuse one. Numbers leave no gaps. */
  number: number;
  demand: Demand;
  /** The katas whose work may be evidence. Only `explanations` has more than one. */
  katas: readonly string[];
  /** A few words, for lists. */
  title: string;
  sentence: string;
  /**
   * How a record of completion describes it to an outsider, such as an employer. It names no time limit, because the
   * learner may have had extra time.
   */
  plainWords: { title: string; task: string };
}

export interface KataRequirement extends Omit<Requirement, 'katas'> {
  demand: Exclude<Demand, 'explanations'>;
  /** Its column on the cohort board. Links to a sorted board contain the id. */
  column: { id: string; title: string };
}

/** A learner earns it with any whole pass in the kata's family in which a bonus rule held. */
export interface BonusDistinction {
  /** The id of a rule that the suite lists with `bonus: true`. */
  rule: string;
  title: string;
  /** What it takes, in one sentence. */
  text: string;
}
