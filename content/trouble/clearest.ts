/** Chooses the counterexample that a class will follow most easily. The shortest often shows too little. Pure. */
import { traceForOthers } from '#contract/verdict/for-others.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { playedByJudge } from '../words/lanes.ts';

/** What each flaw costs, in events that a class would rather step through than put up with it. */
const costs = { strayMark: 100, unseenNode: 12, singleDot: 12 };

/**
 * Ties go to the first. The result has no mark that contradicts its sentence, and nothing of its learner's variables or
 * code. Null if there are no candidates.
 */
export function clearestOf(candidates: readonly Violation[]): Violation | null {
  const [best] = candidates.toSorted((a, b) => costOf(a) - costOf(b));
  if (!best) return null;
  const { counterexample } = best;
  const trace = traceForOthers(counterexample.trace);
  return withoutStrayMarks({ ...best, counterexample: { ...counterexample, trace } });
}

function costOf(violation: Violation): number {
  const { events } = violation.counterexample.trace;
  return (
    events.length +
    costs.strayMark * strayMarks(violation).length +
    (namesUnseenNode(violation) ? costs.unseenNode : 0) +
    (events.length < 2 ? costs.singleDot : 0)
  );
}

/** A node that the judge plays has no events, so the diagram cannot show what the sentence says of it. */
function namesUnseenNode({ message, counterexample: { trace } }: Violation): boolean {
  const named = new Set([...message.matchAll(/\bnode (\d+)/gi)].map(([, id]) => Number(id)));
  return [...playedByJudge(trace)].some((node) => named.has(trace.ids?.[node] ?? node));
}

/**
 * The places in `causes` whose event happened at another time than the words before its mark say. Older suites cited
 * the latest event for something that a node played by the judge did later.
 */
function strayMarks({ message, counterexample: { causes, cited = [], trace, violatedAt } }: Violation): number[] {
  return cited.flatMap((end, place) => {
    const said = /\bat (\d+(\.\d)?) ms$/.exec(message.slice(0, end));
    const event = trace.events[causes[place] ?? -1];
    if (!said || !event || causes[place] === violatedAt) return [];
    return Math.abs(event.at - Number(said[1])) > (said[2] ? 0.051 : 0.5) ? [place] : [];
  });
}

function withoutStrayMarks(violation: Violation): Violation {
  const stray = strayMarks(violation);
  const { causes, cited } = violation.counterexample;
  const isSound = (_: number, place: number): boolean => !stray.includes(place);
  return {
    ...violation,
    counterexample: { ...violation.counterexample, causes: causes.filter(isSound), cited: cited?.filter(isSound) },
  };
}
