/** Rules for the two functions that take a trace: `concurrentPairs` and `verify`. */
import { counted } from '#contract/text/counted.ts';
import { Citation, finding, type Finding } from '#grader/check/finding.ts';
import { defineRule, type Rule } from '#grader/kit/scenario/rule.ts';
import type { Pair, ReadPairs } from '../../world/pairs.ts';
import { listText, stampText } from '../../world/stamp.ts';
import type { PairsAnswer } from '../books/answer.ts';
import { corruptedIn } from '../schedules/given-trace.ts';
import { framed } from './framed.ts';

const key = ([a, b]: Pair) => `${a} ${b}`;
const nowhere = (answer: PairsAnswer, words: string) =>
  new Citation(Math.max(0, answer.given.history.length - 1), words);
const again = (answer: PairsAnswer, read: ReadPairs) => {
  if (read === answer.second) return ' when called a second time with an equal trace';
  if (read !== answer.afterAnother) return '';
  const { given, calls } = answer.earlier;
  const trace = corruptedIn(given) > 0 ? 'a corrupted trace' : 'a different trace';
  return ` after ${calls > 2 ? `${calls} earlier calls` : 'an earlier call'} with ${trace}`;
};

/** Checks all three answers, and returns the first finding. It opens with what was returned and what was expected. */
const ofAny = (check: (answer: PairsAnswer, read: ReadPairs) => Finding | null) => (answer: PairsAnswer) => {
  for (const read of [answer.first, answer.second, answer.afterAnother]) {
    const found = check(answer, read);
    if (!found) continue;
    const returned = `${answer.asked} returned ${pairsText(read.pairs)}${again(answer, read)}, but the judge expected ${pairsText(answer.right)}. `;
    return framed(corruption(answer) + (read.malformed === null ? returned : ''), found);
  }
  return null;
};

/** Without this, a learner takes the false stamps in the diagram for a fault in their own clocks. */
function corruption({ asked, given }: PairsAnswer): string {
  if (asked !== 'verify()' || given.history.length === 0) return '';
  const count = corruptedIn(given);
  if (count === 0) return 'The judge stamped this trace itself, and corrupted nothing. ';
  return `The judge stamped this trace itself, and corrupted ${counted(count, 'stamp')} on purpose. `;
}

const pairsShown = 5;
/** "(0, 1)". Square brackets would make it look like a vector of two processes. */
const pairText = ([a, b]: Pair): string => `(${a}, ${b})`;

/** "no pairs", "the pair (0, 1)", "the 2 pairs (0, 1), (1, 3)". */
function pairsText(pairs: readonly Pair[]): string {
  if (pairs.length === 0) return 'no pairs';
  const shown = pairs.slice(0, pairsShown).map(pairText).join(', ');
  if (pairs.length === 1) return `the pair ${shown}`;
  return `the ${pairs.length} pairs ${shown}${pairs.length > pairsShown ? ' and so on' : ''}`;
}

/** "the send at tick 0". The tick ties an index to the picture, whose marks count from 1. */
function eventAt({ given: { history } }: PairsAnswer, tick: number): Citation {
  return new Citation(tick, `the ${history[tick]?.kind.replace('local', 'local event') ?? 'event'} at tick ${tick}`);
}

const eventsOf = (answer: PairsAnswer, [a, b]: Pair): [Citation, Citation] => [eventAt(answer, a), eventAt(answer, b)];

const outsideOf = ({ given: { history } }: PairsAnswer, { pairs }: ReadPairs): Pair | undefined =>
  pairs.find(([a, b]) => a >= history.length || b >= history.length);

/** As `ofAny`, but silent on a result that `answersWellFormed` reports: its pairs may only seem to be missing. */
const ofReadable = (check: (answer: PairsAnswer, read: ReadPairs) => Finding | null) =>
  ofAny((answer, read) => (read.malformed !== null || outsideOf(answer, read) ? null : check(answer, read)));

export const traceLeftAsGiven = defineRule<PairsAnswer>({
  id: 'trace-left-as-given',
  title: 'The input trace is not modified',
  headline: 'A function modified the trace that it was given',
  explanation: 'The caller still needs the trace afterwards, and the pairs that you return are indices into it.',
  source: 'the contract: `readonly TraceEvent[]`',
  reached: ({ given }) => given.history.length > 0,
  check: (answer) =>
    answer.changedLine === null
      ? null
      : finding`${corruption(answer)}${answer.asked} modified the trace it was given, starting with ${eventAt(answer, answer.changedLine)}.`,
});

export const answersWellFormed = defineRule<PairsAnswer>({
  id: 'answers-well-formed',
  title: 'The result is a list of index pairs',
  headline: 'The result was not a list of valid pairs',
  explanation: 'The caller looks up both events of each pair in the trace, so each pair must hold two valid indices.',
  source: 'the contract: concurrentPairs, verify',
  check: ofAny((answer, read) => {
    const { asked, given } = answer;
    const events = given.history.length;
    if (read.malformed !== null)
      return finding`The result of ${asked}${again(answer, read)} cannot be read: ${read.malformed} (the trace is shown ${nowhere(answer, 'to its end')}).`;
    const outside = outsideOf(answer, read);
    if (!outside) return null;
    return finding`The pair ${pairText(outside)} lies outside the trace, which ${nowhere(answer, events === 0 ? 'is empty' : `ends at tick ${events - 1}`)}.`;
  }),
});

export const concurrentPairsAreConcurrent = defineRule<PairsAnswer>({
  id: 'concurrent-pairs-are-concurrent',
  title: 'No ordered pair is reported as concurrent',
  headline: 'A pair was wrongly called concurrent',
  explanation:
    'If one vector is less than the other, its event may have caused the other. Calling them concurrent reports a conflict where there is none.',
  source: 'Mattern 1988, section 8',
  reached: ({ first }) => first.pairs.length > 0,
  check: ofReadable((answer, read) => {
    const wrong = notIn(answer.right.map(sorted), read.pairs.map(sorted));
    if (!wrong) return null;
    const [a, b] = wrong;
    const [first, second] = eventsOf(answer, wrong);
    if (a === b) return finding`The pair ${pairText(wrong)} is wrong: it names ${first} twice.`;
    return finding`The pair ${pairText(wrong)} is wrong: ${first} and ${second} are not concurrent, because one of their vectors is less: ${vectorsOf(answer, a, b)}.`;
  }),
});

export const concurrentPairsComplete = defineRule<PairsAnswer>({
  id: 'concurrent-pairs-complete',
  title: 'Every concurrent pair is found',
  headline: 'A concurrent pair was missed',
  explanation:
    'A missed pair is a conflict that nobody notices. Events can be concurrent even if they are far apart, or have different Lamport times.',
  source: 'Mattern 1988, section 8; Lamport 1978 on the converse of the clock condition',
  reached: ({ right }) => right.length > 0,
  check: ofReadable((answer, read) => {
    const missing = notIn(read.pairs.map(sorted), answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    const [first, second] = eventsOf(answer, missing);
    return finding`The pair ${pairText(missing)} is missing: ${first} and ${second} are concurrent, because neither vector is less: ${vectorsOf(answer, a, b)}.`;
  }),
});

export const verifyReportsOnlyFaults = defineRule<PairsAnswer>({
  id: 'verify-reports-only-faults',
  title: 'verify() reports only pairs whose stamps contradict their order',
  headline: 'A pair was reported for no reason',
  explanation:
    'Stamps must be in order only if one event happened before the other. A checker that reports other pairs raises false alarms.',
  source: 'the task: `verify`',
  reached: ({ given, first }) => first.malformed === null && given.history.length > 1,
  check: ofReadable((answer, read) => {
    const wrong = notIn(answer.right, read.pairs);
    if (!wrong) return null;
    const [a, b] = wrong;
    const { before } = answer.given.truth;
    const [first, second] = eventsOf(answer, wrong);
    if (a === b) return finding`The pair ${pairText(wrong)} is wrong: it names ${first} twice.`;
    if (before(a, b))
      return finding`The pair ${pairText(wrong)} is wrong: ${first} happened before ${second}, and both clocks show it: ${stampsOf(answer, a, b)}.`;
    const order = before(b, a) ? 'happened after' : 'did not happen before';
    return finding`The pair ${pairText(wrong)} is wrong: ${first} ${order} ${second}, so its stamp need not be less.`;
  }),
});

export const verifyReportsEveryFault = defineRule<PairsAnswer>({
  id: 'verify-reports-every-fault',
  title: 'verify() reports every pair whose stamps contradict its order',
  headline: 'A pair with wrong stamps was missed',
  explanation:
    'A checker that misses a pair lets a broken clock through. Both clocks must follow every chain of process order and messages, however long.',
  source: 'Lamport 1978, the clock condition; Mattern 1988, theorem 10',
  reached: ({ right }) => right.length > 0,
  check: ofReadable((answer, read) => {
    const missing = notIn(read.pairs, answer.right);
    if (!missing) return null;
    const [a, b] = missing;
    const [first, second] = eventsOf(answer, missing);
    return finding`The pair ${pairText(missing)} is missing: ${first} happened before ${second}${linkOf(answer, a, b)}, but ${notLess(answer, a, b)}.`;
  }),
});

export const pairsInOrderOnce: Rule<PairsAnswer> = defineRule({
  id: 'pairs-in-order-once',
  title: 'Pairs are sorted, unique and the right way round',
  headline: 'Pairs were repeated or out of order',
  explanation: 'With one fixed order and no repeats, a caller can count the pairs and compare two results directly.',
  source: 'the task: “List each pair once, with the smaller index first”',
  reached: ({ first }) => first.pairs.length > 1,
  check: ofReadable((answer, read) => {
    const { pairs } = read;
    const backward = answer.asked === 'concurrentPairs()' ? pairs.find(([i, j]) => i > j) : undefined;
    if (backward) {
      const [first, second] = eventsOf(answer, backward);
      return finding`The pair ${pairText(backward)} names ${first} before ${second}, but the smaller index must come first.`;
    }
    const index = pairs.findIndex((pair, at) => at > 0 && compare(pairs[at - 1]!, pair) >= 0);
    if (index < 0) return null;
    const earlier = pairs[index - 1]!;
    const later = pairs[index]!;
    const [first, second] = eventsOf(answer, later);
    if (compare(earlier, later) === 0)
      return finding`The pair ${pairText(later)}, of ${first} and ${second}, is listed twice.`;
    return finding`The pair ${pairText(later)}, of ${first} and ${second}, must come before ${pairText(earlier)}: sort by first index, then by second.`;
  }),
});

const compare = ([a, b]: Pair, [c, d]: Pair) => a - c || b - d;
const sorted = ([a, b]: Pair): Pair => (a <= b ? [a, b] : [b, a]);

/** The first pair that is not in `known`. */
function notIn(known: readonly Pair[], pairs: readonly Pair[]): Pair | undefined {
  // Fast path: most answers match exactly.
  if (pairs.every((pair, index) => index < known.length && compare(pair, known[index]!) === 0)) return undefined;
  const keys = new Set(known.map(key));
  return pairs.find((pair) => !keys.has(key(pair)));
}

/** What orders two events. A checker usually misses one kind of link. */
function linkOf({ given: { history } }: PairsAnswer, a: number, b: number): string {
  if (history[b]!.sentAt === a) return ', which received its message';
  return history[a]!.process === history[b]!.process ? ' in the same process' : ' through a chain of events';
}

const vectorsOf = ({ given }: PairsAnswer, a: number, b: number) =>
  `${listText(given.stamps[a]!.vector)} and ${listText(given.stamps[b]!.vector)}`;
const stampsOf = ({ given }: PairsAnswer, a: number, b: number) =>
  `${stampText(given.stamps[a]!)}, then ${stampText(given.stamps[b]!)}`;

/** Names a clock that fails to put event a before event b, and which of its two values the judge corrupted. */
function notLess({ given: { stamps, truth } }: PairsAnswer, a: number, b: number): string {
  const isVector = stamps[a]!.lamport < stamps[b]!.lamport;
  const valueOf = (event: number): string => {
    const [given, real] = isVector
      ? [listText(stamps[event]!.vector), listText(truth.vectors[event]!)]
      : [stamps[event]!.lamport, truth.lamport[event]!];
    return given === real ? `${given}` : `${given} (corrupted from ${real})`;
  };
  return `the earlier event’s ${isVector ? 'vector' : 'Lamport time'} ${valueOf(a)} is not less than ${valueOf(b)}`;
}
