/** Chooses the mistake that a counterexample proves, among those that the kata's author lists. */
import { KataError } from '#contract/judge/suite-link.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import type { ListedMistake } from '../author/mistakes.ts';
import { citingHistory, type Played } from '../play/findings.ts';
import { withWrites } from '../play/writes.ts';
import { facts } from './facts.ts';
import { firstFound, Timeline } from './timeline.ts';

/** The first in the author's order. Null if none is proved, because a guess misleads more often than it helps. */
export function nameMistake(played: Played, rule: string): BrokenRule | null {
  const { kata, faults } = played.execution;
  const breach = played.findings.get(rule)!;
  const listed = kata.author.outline.mistakes.filter(
    (one) => (one.rule ?? rule) === rule && (one.fault === undefined || faults.kinds.has(one.fault)),
  );
  if (listed.length === 0 || breach.budget) return null;
  const timeline = Timeline.upTo(played, breach);
  const named = firstFound(listed, (mistake): BrokenRule | undefined => {
    const { id, headline, fact, hint, step } = mistake;
    const found = fact === undefined ? tested(played, mistake, breach) : timeline && facts[fact](timeline);
    return (
      found && { rule, finding: { ...withWrites(played, found, breach.causes), headline }, mistake: { id, hint, step } }
    );
  });
  return named ?? null;
}

/** The author's own test. The verdict stands without it, so its failure is only for `kata check` to report. */
function tested(played: Played, { id }: ListedMistake, breach: Finding): Finding | undefined {
  const { execution, turns, judged } = played;
  const last = Math.max(...breach.causes);
  const events = judged!.seen.events.filter((_, order) => execution.clients.entries[order]!.event <= last);
  try {
    const sentence = execution.kata.author.test(id, { ...judged!.seen, events, ending: undefined });
    return sentence && citingHistory(execution, turns, sentence);
  } catch (thrown) {
    if (KataError.is(thrown)) return undefined;
    throw thrown;
  }
}
