/**
 * What a counterexample can prove about any program, from its messages, saves and replies alone. A fact is true of the
 * execution, but only a kata's author knows whether it is a mistake there.
 */
import type { FactName } from '../../kit.d.ts';
import { askedNobody, repeatedAnswer, staleAnswer, tooFewAnswers, unconfirmed } from './rounds.ts';
import type { Fact } from './timeline.ts';
import { actedWithoutSaving, keptDifferent, keptOlder, lowVersion, notRestored, unsaved } from './values.ts';
import { changedVersion, sameVersion } from './versions.ts';
import { heldBack, keptWaiting, neverSent, notResent, resentAfterAnswer, unanswered } from './waits.ts';

export const facts: Record<FactName, Fact> = {
  'too-few-answers': tooFewAnswers,
  'repeated-answer': repeatedAnswer,
  'stale-answer': staleAnswer,
  'asked-nobody': askedNobody,
  unconfirmed,
  'same-version': sameVersion,
  'changed-version': changedVersion,
  'low-version': lowVersion,
  'kept-older': keptOlder,
  'kept-different': keptDifferent,
  unsaved,
  'acted-without-saving': actedWithoutSaving,
  'not-restored': notRestored,
  'not-resent': notResent,
  unanswered,
  'resent-after-answer': resentAfterAnswer,
  'kept-waiting': keptWaiting,
  'never-sent': neverSent,
  'held-back': heldBack,
};
