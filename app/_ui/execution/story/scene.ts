/** Prepares a trace for its kata's words. */
import type { Unfolded } from '#content/words/columns.ts';
import { previousOnLane } from '#content/words/lanes.ts';
import type { Scene } from '#content/words/scene.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from './names.ts';
import { ownCauses } from './with-cause.ts';

/** What the verdict says about the trace: where the rule broke, and which events its sentence cites. */
export interface Cited {
  violatedAt?: number;
  causes?: readonly number[];
  /** The broken rule's id, such as `single-leader-per-term`. With it, the violation's label says what is wrong. */
  rule?: string;
  unfolded?: Unfolded;
}

export const sceneOf = (trace: Trace, { violatedAt, causes = [], rule, unfolded }: Cited = {}): Scene => ({
  trace,
  names: namesOf(trace),
  previous: previousOnLane(trace),
  causes: ownCauses({ trace, causes }),
  cited: new Set(violatedAt === undefined ? causes : [...causes, violatedAt]),
  rule,
  unfolded,
});
