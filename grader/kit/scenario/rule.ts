import type { Finding } from '#grader/check/finding.ts';

/** A rule that every execution of a scenario must keep. */
export interface Rule<Observed> {
  /** Its name everywhere, in kebab case: `merge-takes-maximum`. */
  id: string;
  /** The rule in a few words. */
  title: string;
  /** What happened if it broke: "Two leaders in one term". Without one, a verdict opens with the title. */
  headline?: string;
  /** Why the rule matters. Learners who break it read this, and so do instructors. */
  explanation: string;
  /**
   * Breaking it is damage that a user would see, such as two leaders. A verdict then always has its counterexample.
   * Give such a rule a directed schedule, and a cause in its scenario's `causeOf`.
   */
  harm?: true;
  /** The frozen `Date` can hide a breach, so a program that reads it must also keep this rule while it jumps ahead. */
  onAnyDate?: true;
  /** The paper and section that says so, or the sentence of the contract. */
  source: string;
  /**
   * Whether this execution put the rule to the test: a rule about receives is not reached if nothing was received. A
   * verdict calls a rule held only once this was true. Default: every execution of its scenario does.
   */
  reached?(observed: Observed): boolean;
  /**
   * The first violation in this execution, or null. Must depend only on `observed`. Its sentence says what the program
   * did, and never states the judge's expectation as a fact. content/testing/marks.ts checks its citations.
   */
  check(observed: Observed): Finding | null;
}

/** Returns the rule unchanged. It exists so that `check` and `reached` get their types. */
export function defineRule<Observed>(rule: Rule<Observed>): Rule<Observed> {
  return rule;
}
