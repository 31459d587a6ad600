/** The one violation that a failed verdict opens with. It imports only types, because the judge's script includes it. */
import { notStartedId } from './stages.ts';
import type { StageResult, Verdict, Violation } from './verdict.ts';

type Candidate = Pick<Violation, 'bonus' | 'harm' | 'stage'>;

/** Chooses the first broken stage's harm, or else its first violation. `listed` has causes before consequences. */
export function chooseLead<T extends Candidate>(
  listed: readonly T[],
  stages: readonly Pick<StageResult, 'id'>[] = [],
): T | undefined {
  const required = listed.filter(({ bonus }) => !bonus);
  const first = stages.find(({ id }) => required.some(({ stage }) => stage === id));
  // In a replay only a static rule has a stage, and must not go before the others.
  const inStage = required.filter(({ stage }) => stage === undefined || stage === first?.id);
  return inStage.find(({ harm }) => harm) ?? inStage[0];
}

/**
 * Undefined unless a required rule broke. A query finds the same violation: the one marked `lead`, or in an older
 * verdict the first with `harm`, or else the first.
 */
export function leadOf(verdict: Verdict): Violation | undefined {
  if (verdict.kind !== 'failed') return undefined;
  const listed = verdict.violations.filter(({ invariant }) => invariant !== notStartedId);
  return listed.find(({ lead }) => lead) ?? chooseLead(listed, verdict.stages);
}
