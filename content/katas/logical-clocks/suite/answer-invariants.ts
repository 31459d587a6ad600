/** Rules for the two functions that take a trace: `concurrentPairs` and `verify`. */
import { Citation, finding, type Finding, theEvent, vectorText } from '../../../../grader/check/finding.ts';
import { invariant, type Invariant } from '../../../../grader/kit/invariant.ts';
import type { Answer, Pair, ReadPairs } from './answer.ts';
import { stampText } from './stamp.ts';

const key = ([a, b]: Pair) => `${a} ${b}`;
const nowhere = (answer: Answer, words: string) => new Citation(Math.max(0, answer.given.history.length - 1), words);
const again = (answer: Answer, read: ReadPairs) => {
  if (read === answer.second) return ' when called a second time with an equal trace';
  return read === answer.afterAnother ? ' after an earlier call with a different trace' : '';
};

/** Checks all three answers, and returns the first finding. */
const ofAny = (check: (answer: Answer, read: ReadPairs) => Finding | null) => (answer: Answer) =>
  check(answer, answer.first) ?? check(answer, answer.second) ?? check(answer, answer.afterAnother);

export const traceLeftAsGiven = invariant<Answer>({
  id: 'trace-left-as-given',
  title: 'The input trace is not modified',
  explanation: 'The caller still needs it afterwards.',
  source: 'the contract: `readonly TraceEvent[]`',
  reached: ({ given }) => given.history.length > 0,
  check: ({ asked, changedLine }) =>
    changedLine === null
      ? null
      : finding`${asked} modified the trace it was given, starting with ${theEvent(changedLine)}.`,
});

export const answersWellFormed = invariant<Answer>({
  id: 'answers-well-formed',
  title: 'The result is a list of index pairs',
  explanation: 'Each pair holds two integer indices into the trace.',
  source: 'the contract: concurrentPairs, verify',
  check: ofAny((answer, read) => {
    const { asked, given } = answer;
    const events = given.history.length;
    if (read.malformed !== null)
      return finding`The result of ${asked}${again(answer, read)} cannot be read: ${read.malformed} (the trace is shown ${nowhere(answer, 'to its end')}).`;
    const outside = read.pairs.find(([a, b]) => a >= events || b >= events);
    if (!outside) return null;
    return finding`${asked} returned the pair ${vectorText(outside)}${again(answer, read)}, but the trace ends ${nowhere(answer, `with event ${events - 1}`)}.`;
  }),
});

export const concurrentPairsAreConcurrent = invariant<Answer>({
  id: 'concurrent-pairs-are-concurrent',
  title: 'No ordered pair is reported as concurrent',
  explanation:
    'Two events are concurrent when neither vector is less than the other; an event is not concurrent with itself.',
  source: 'Mattern 1988, section 8',
  reached: ({ first }) => first.pairs.length > 0,
  check: ofAny((answer, read) => {
    const wrong = notIn(answer.right.map(sorted), read.pairs.map(sorted), answer);
    if (!wrong) return null;
    const [a, b] = wrong;
    if (a === b)
      return finding`${answer.asked} pairs ${theEvent(a)} with itself${again(answer, read)}: a pair needs two different events.`;
    return finding`${answer.asked} calls ${theEvent(a)} and ${theEvent(b)} concurrent${again(answer, read)}, but their vectors ${vectorsOf(answer, a, b)} are ordered.`;
  }),
});

export const concurrentPairsComplete = invariant<Answer>({
  id: 'concurrent-pairs-complete',
  title: 'Every concurrent pair is found',
  explanation:
    'This includes events that are far apart in the trace or have different Lamport counters: Lamport counters order even concurrent events.',
  source: 'Mattern 1988, section 8; Lamport 1978 on the converse of the clock condition',
  reached: ({ right }) => right.length > 0,
  check: ofAny((answer, read) => {
    const missing = notIn(read.pairs.map(sorted), answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    return finding`${answer.asked} leaves out ${theEvent(a)} and ${theEvent(b)}${again(answer, read)}: neither of their vectors ${vectorsOf(answer, a, b)} is less than the other, so they are concurrent.`;
  }),
});

export const verifyReportsOnlyFaults = invariant<Answer>({
  id: 'verify-reports-only-faults',
  title: 'verify() reports no false positives',
  explanation: 'It reports a pair only if the first event happened before the second and their stamps do not show it.',
  source: 'the contract: verify',
  reached: ({ given, first }) => first.malformed === null && given.history.length > 1,
  check: ofAny((answer, read) => {
    const wrong = notIn(answer.right, read.pairs, answer);
    if (!wrong) return null;
    const [a, b] = wrong;
    const { before } = answer.given.truth;
    if (a !== b && before(a, b))
      return finding`verify() reports ${theEvent(a)} and ${theEvent(b)}${again(answer, read)}, but nothing is wrong with them: ${stampsOf(answer, a, b)}.`;
    const why =
      a !== b && before(b, a) ? 'the second happened before the first' : 'the first did not happen before the second';
    return finding`verify() reports ${theEvent(a)} and ${theEvent(b)}${again(answer, read)}, but ${why}, so their stamps need not be in order.`;
  }),
});

export const verifyReportsEveryFault = invariant<Answer>({
  id: 'verify-reports-every-fault',
  title: 'verify() reports every pair whose stamps contradict its order',
  explanation:
    'It checks both clocks against process order, each send before its receive, and everything that follows transitively.',
  source: 'Lamport 1978, the clock condition; Mattern 1988, theorem 10',
  reached: ({ right }) => right.length > 0,
  check: ofAny((answer, read) => {
    const missing = notIn(read.pairs, answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    return finding`verify() does not report ${theEvent(a)} and ${theEvent(b)}${again(answer, read)}: the first happened before the second, but their stamps (${stampsOf(answer, a, b)}) contradict that.`;
  }),
});

export const pairsInOrderOnce: Invariant<Answer> = invariant({
  id: 'pairs-in-order-once',
  title: 'Pairs are sorted, unique and the right way round',
  explanation: 'Sort by first index, then by second. In a concurrent pair, the smaller index comes first.',
  source: 'the contract: “Sorted by i, then j” and “Sorted by a, then b”',
  reached: ({ first }) => first.pairs.length > 1,
  check: ofAny((answer, read) => {
    const { pairs } = read;
    const backward = answer.asked === 'concurrentPairs()' ? pairs.find(([i, j]) => i > j) : undefined;
    if (backward) {
      const [later, earlier] = backward;
      return finding`${answer.asked} returns ${vectorText(backward)} for ${theEvent(later)} and ${theEvent(earlier)}${again(answer, read)}: the smaller index must come first.`;
    }
    const index = pairs.findIndex((pair, at) => at > 0 && compare(pairs[at - 1]!, pair) >= 0);
    if (index < 0) return null;
    const [earlier, later] = [pairs[index - 1]!, pairs[index]!];
    if (compare(earlier, later) === 0)
      return finding`${answer.asked} lists the pair of ${theEvent(later[0])} and ${theEvent(later[1])} twice${again(answer, read)}.`;
    return finding`${answer.asked} lists ${vectorText(earlier)} before ${vectorText(later)}, the pair of ${theEvent(later[0])} and ${theEvent(later[1])}${again(answer, read)}: pairs must be sorted by their first index, then by their second.`;
  }),
});

const compare = ([a, b]: Pair, [c, d]: Pair) => a - c || b - d;
const sorted = ([a, b]: Pair): Pair => (a <= b ? [a, b] : [b, a]);

/** The first pair that is not in `known`. Another rule reports pairs that lie outside the trace. */
function notIn(known: readonly Pair[], pairs: readonly Pair[], within?: Answer): Pair | undefined {
  // Fast path: most answers match exactly.
  if (pairs.every((pair, index) => index < known.length && compare(pair, known[index]!) === 0)) return undefined;
  const keys = new Set(known.map(key));
  const events = within?.given.history.length ?? Infinity;
  return pairs.find((pair) => !keys.has(key(pair)) && pair[0] < events && pair[1] < events);
}

const vectorsOf = ({ given }: Answer, a: number, b: number) =>
  `${vectorText(given.stamps[a]!.vector)} and ${vectorText(given.stamps[b]!.vector)}`;
const stampsOf = ({ given }: Answer, a: number, b: number) =>
  `${stampText(given.stamps[a]!)} and ${stampText(given.stamps[b]!)}`;
