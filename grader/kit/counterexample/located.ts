/**
 * Finds the code that broke a rule, and what its events printed, by playing the counterexample once more. No other
 * execution pays for it.
 */
import type { Steps } from '#grader/check/steps.ts';
import type { LocatedViolation } from '#contract/judge/judge-session.ts';
import { only, type Shrinking, type Told } from './counterexample.ts';
import { withDetails } from './details.ts';
import { mayBeObserved, playedClosely } from '../scenario/playing.ts';

/**
 * Adds the statement or else the function that broke the rule, if that is certain, and the details of its events. Call
 * it after everything else is concluded. It keeps nothing else from the execution, so a program that detects it can only
 * hide or change its own line and output.
 */
export function* located(shrinking: Shrinking, { violation, last }: Told): Steps<LocatedViolation> {
  if (last === null) return violation;
  const { program } = shrinking;
  const { by } = last.finding;
  // A function's answer broke the rule, and no event took place.
  if (typeof by === 'function') return { ...violation, ...program.locate(by) };
  if (by === undefined && !mayBeObserved(last.trace)) return violation;
  const { outcome, sights } = yield* playedClosely(shrinking, last.play, last.seed);
  const same = outcome.kind === 'played' ? outcome.findings.get(violation.invariant) : undefined;
  if (outcome.kind !== 'played' || same?.message !== violation.message) return violation;
  const { counterexample } = violation;
  const closer = only(outcome.told(same), same, outcome.trace());
  const trace = withDetails(counterexample.trace, closer.trace);
  const at = by && same.by ? program.locate(sights.get(same.by)) : undefined;
  return { ...violation, counterexample: { ...counterexample, trace }, ...at };
}
