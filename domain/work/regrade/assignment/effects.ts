/** Which of a regrade's results come to count for its assignment. Pure. */
import { rankOf, replacesVerdict, type Judged, type RegradedResult } from '#content/course/regraded.ts';
import type { RegradeEffect } from '#prisma/generated/client.ts';

/** The outcomes of a submission that a regrade has not judged. It keeps what it earned. */
export type Unjudged = 'internal-error' | 'other-operations';

/** A result that does not count yet, beside what it would replace. */
export interface Candidate extends Omit<RegradedResult, 'effect' | 'outcome'> {
  accountId: string;
  outcome: RegradedResult['outcome'] | Unjudged;
  isResit: boolean;
  verdict: Judged;
  /** An earlier regrade's result, if one counts and differs from the verdict. */
  earlier: (Judged & Pick<RegradedResult, 'effect'>) | null;
}

export interface Counted extends Omit<RegradedResult, 'effect'> {
  accountId: string;
  effect: RegradeEffect;
}

/** A learner loses nothing if the judge failed on any of their submissions, because that one might have made up for it. */
export function countedAmong(candidates: readonly Candidate[], withLosses: boolean): Counted[] {
  const spared = new Set(candidates.flatMap((one) => (one.outcome === 'internal-error' ? one.accountId : [])));
  return candidates.flatMap(({ isResit, verdict, earlier, outcome, ...rest }) => {
    if (outcome === 'internal-error' || outcome === 'other-operations') return [];
    const result = { ...rest, outcome };
    const present = earlier && replacesVerdict(earlier, verdict) ? earlier : verdict;
    // A resit's first verdict replaces the earlier sitting's points, which may be more.
    const mayLose = rankOf(result) < rankOf(present) || (isResit && rankOf(present) < 0 && outcome !== 'passed');
    if (mayLose && (!withLosses || spared.has(result.accountId))) return [];
    return { ...result, effect: effectOn(verdict, result) };
  });
}

function effectOn(verdict: Judged, result: Judged): RegradeEffect {
  if (rankOf(result) === rankOf(verdict)) return 'same';
  return rankOf(result) > rankOf(verdict) ? 'raises' : 'lowers';
}

/** One learner's results once those that are `counted` have replaced the `present` ones of their assignment. */
export function resultsAfter(present: readonly RegradedResult[], counted: readonly Counted[]): RegradedResult[] {
  const replaced = new Set(counted.map(({ assignment, submission }) => `${assignment} ${submission}`));
  return [
    ...present.filter(({ assignment, submission }) => !replaced.has(`${assignment} ${submission}`)),
    ...counted.flatMap(({ effect, ...result }) => (effect === 'same' ? [] : { ...result, effect })),
  ];
}
