/** What pages call a result. An unfinished one keeps its kind for programs, but people never see it as an error. */
import { isUnfinished } from './stages.ts';
import type { StageResult, Verdict } from './verdict.ts';

/** `right-so-far`: a stage held, and the others are not started. `not-started`: there was nothing to judge. */
type Unfinished = 'right-so-far' | 'not-started';
export type ShownOutcome = Verdict['kind'] | Unfinished;

export function shownOutcome<Kind extends string>(result: {
  kind: Kind;
  unfinished?: true | undefined;
  stages?: readonly StageResult[] | undefined;
}): Kind | Unfinished {
  if (!isUnfinished(result)) return result.kind;
  return result.stages?.some(({ outcome }) => outcome === 'held') ? 'right-so-far' : 'not-started';
}
