/** Rules for the two functions that take a trace: `concurrentPairs` and `verify`. */
import { counted } from '../../../../contract/text/counted.ts';
import { Citation, finding, type Finding, theEvent, vectorText } from '../../../../grader/check/finding.ts';
import { invariant, type Invariant } from '../../../../grader/kit/invariant.ts';
import type { Answer, Pair, ReadPairs } from './answer.ts';
import { framed } from './framed.ts';
import { corruptedIn } from './given-trace.ts';
import { stampText } from './stamp.ts';

const key = ([a, b]: Pair) => `${a} ${b}`;
const nowhere = (answer: Answer, words: string) => new Citation(Math.max(0, answer.given.history.length - 1), words);
const again = (answer: Answer, read: ReadPairs) => {
  if (read === answer.second) return ' when called a second time with an equal trace';
  return read === answer.afterAnother ? ' after an earlier call with a different trace' : '';
};

/** Checks all three answers, and returns the first finding. It opens with what was returned and what was expected. */
const ofAny = (check: (answer: Answer, read: ReadPairs) => Finding | null) => (answer: Answer) => {
  for (const read of [answer.first, answer.second, answer.afterAnother]) {
    const found = check(answer, read);
    if (!found) continue;
    const returned = `${answer.asked} returned ${pairsText(read.pairs)}${again(answer, read)}, but the judge expected ${pairsText(answer.right)}. `;
    return framed(corruption(answer) + (read.malformed === null ? returned : ''), found);
  }
  return null;
};

/** Without this, a learner takes the false stamps in the diagram for a fault in their own clocks. */
function corruption({ asked, given }: Answer): string {
  if (asked !== 'verify()' || given.history.length === 0) return '';
  const count = corruptedIn(given);
  if (count === 0) return 'The judge stamped this trace itself, and corrupted nothing. ';
  return `The judge stamped this trace itself, and corrupted ${counted(count, 'stamp')} on purpose. `;
}

const pairsShown = 5;
/** "[[0,1], [1,3]]", as in the prompt's example. */
function pairsText(pairs: readonly Pair[]): string {
  const shown = pairs.slice(0, pairsShown).map(([a, b]) => `[${a},${b}]`);
  return pairs.length > pairsShown ? `[${shown.join(', ')}, …] (${pairs.length} pairs)` : `[${shown.join(', ')}]`;
}

export const traceLeftAsGiven = invariant<Answer>({
  id: 'trace-left-as-given',
  title: 'The input trace is not modified',
  explanation: 'The caller still needs the trace afterwards, and the pairs that you return are indices into it.',
  source: 'the contract: `readonly TraceEvent[]`',
  reached: ({ given }) => given.history.length > 0,
  check: (answer) =>
    answer.changedLine === null
      ? null
      : finding`${corruption(answer)}${answer.asked} modified the trace it was given, starting with ${theEvent(answer.changedLine)}.`,
});

export const answersWellFormed = invariant<Answer>({
  id: 'answers-well-formed',
  title: 'The result is a list of index pairs',
  explanation: 'The caller looks up both events of each pair in the trace, so each pair must hold two valid indices.',
  source: 'the contract: concurrentPairs, verify',
  check: ofAny((answer, read) => {
    const { asked, given } = answer;
    const events = given.history.length;
    if (read.malformed !== null)
      return finding`The result of ${asked}${again(answer, read)} cannot be read: ${read.malformed} (the trace is shown ${nowhere(answer, 'to its end')}).`;
    const outside = read.pairs.find(([a, b]) => a >= events || b >= events);
    if (!outside) return null;
    return finding`The pair ${vectorText(outside)} lies outside the trace, which ${nowhere(answer, events === 0 ? 'is empty' : `ends with event ${events - 1}`)}.`;
  }),
});

export const concurrentPairsAreConcurrent = invariant<Answer>({
  id: 'concurrent-pairs-are-concurrent',
  title: 'No ordered pair is reported as concurrent',
  explanation:
    'If one vector is less than the other, its event may have caused the other. Calling them concurrent reports a conflict where there is none.',
  source: 'Mattern 1988, section 8',
  reached: ({ first }) => first.pairs.length > 0,
  check: ofAny((answer, read) => {
    const wrong = notIn(answer.right.map(sorted), read.pairs.map(sorted), answer);
    if (!wrong) return null;
    const [a, b] = wrong;
    if (a === b) return finding`It pairs ${theEvent(a)} with itself, but a pair needs two different events.`;
    return finding`It calls ${theEvent(a)} and ${theEvent(b)} concurrent, but one vector is less than the other: ${vectorsOf(answer, a, b)}.`;
  }),
});

export const concurrentPairsComplete = invariant<Answer>({
  id: 'concurrent-pairs-complete',
  title: 'Every concurrent pair is found',
  explanation:
    'A missed pair is a conflict that nobody notices. Events can be concurrent even if they are far apart, or have different Lamport times.',
  source: 'Mattern 1988, section 8; Lamport 1978 on the converse of the clock condition',
  reached: ({ right }) => right.length > 0,
  check: ofAny((answer, read) => {
    const missing = notIn(read.pairs.map(sorted), answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    return finding`It leaves out ${theEvent(a)} and ${theEvent(b)}, which are concurrent because neither vector is less: ${vectorsOf(answer, a, b)}.`;
  }),
});

export const verifyReportsOnlyFaults = invariant<Answer>({
  id: 'verify-reports-only-faults',
  title: 'verify() reports only pairs whose stamps contradict their order',
  explanation:
    'Stamps must be in order only if one event happened before the other. A checker that reports other pairs raises false alarms.',
  source: 'the prompt: `verify`',
  reached: ({ given, first }) => first.malformed === null && given.history.length > 1,
  check: ofAny((answer, read) => {
    const wrong = notIn(answer.right, read.pairs, answer);
    if (!wrong) return null;
    const [a, b] = wrong;
    const { before } = answer.given.truth;
    if (a !== b && before(a, b))
      return finding`It reports ${theEvent(a)} and ${theEvent(b)}, but both clocks put them in the right order: ${stampsOf(answer, a, b)}.`;
    const why =
      a !== b && before(b, a) ? 'the second happened before the first' : 'the first did not happen before the second';
    return finding`It reports ${theEvent(a)} and ${theEvent(b)}, but ${why}, so their stamps need not be in order.`;
  }),
});

export const verifyReportsEveryFault = invariant<Answer>({
  id: 'verify-reports-every-fault',
  title: 'verify() reports every pair whose stamps contradict its order',
  explanation:
    'A checker that misses a pair lets a broken clock through. Both clocks must follow every chain of process order and messages, however long.',
  source: 'Lamport 1978, the clock condition; Mattern 1988, theorem 10',
  reached: ({ right }) => right.length > 0,
  check: ofAny((answer, read) => {
    const missing = notIn(read.pairs, answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    return finding`It leaves out ${theEvent(a)} and ${theEvent(b)}. The first happened before the second, but its ${notLess(answer, a, b)}.`;
  }),
});

export const pairsInOrderOnce: Invariant<Answer> = invariant({
  id: 'pairs-in-order-once',
  title: 'Pairs are sorted, unique and the right way round',
  explanation: 'With one fixed order and no repeats, a caller can count the pairs and compare two results directly.',
  source: 'the prompt: “List each pair once, with the smaller index first”',
  reached: ({ first }) => first.pairs.length > 1,
  check: ofAny((answer, read) => {
    const { pairs } = read;
    const backward = answer.asked === 'concurrentPairs()' ? pairs.find(([i, j]) => i > j) : undefined;
    if (backward) {
      const [later, earlier] = backward;
      return finding`It lists ${theEvent(later)} before ${theEvent(earlier)} in one pair, but the smaller index must come first.`;
    }
    const index = pairs.findIndex((pair, at) => at > 0 && compare(pairs[at - 1]!, pair) >= 0);
    if (index < 0) return null;
    const [earlier, later] = [pairs[index - 1]!, pairs[index]!];
    if (compare(earlier, later) === 0)
      return finding`It lists the pair of ${theEvent(later[0])} and ${theEvent(later[1])} twice.`;
    return finding`The pair of ${theEvent(later[0])} and ${theEvent(later[1])} must come before ${vectorText(earlier)}: sort by first index, then by second.`;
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
  `${stampText(given.stamps[a]!)}, then ${stampText(given.stamps[b]!)}`;

/** Names a clock that fails to put event a before event b. */
function notLess({ given: { stamps } }: Answer, a: number, b: number): string {
  const [first, second] = [stamps[a]!, stamps[b]!];
  return first.lamport < second.lamport
    ? `vector ${vectorText(first.vector)} is not less than ${vectorText(second.vector)}`
    : `Lamport time ${first.lamport} is not less than ${second.lamport}`;
}
