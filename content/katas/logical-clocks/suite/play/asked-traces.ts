/** Scenarios in which the judge builds traces and passes them to `concurrentPairs` and `verify`. */
import { vectorOrder } from '#grader/check/vector-order.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Random } from '#grader/sim/random.ts';
import { kindWords } from '../../world/kinds.ts';
import type { Pair } from '../../world/pairs.ts';
import { type Schedule, written } from '../../world/schedule.ts';
import { type PairsAnswer, ask, type Earlier } from '../books/answer.ts';
import * as rule from '../rules/answers.ts';
import { fromData } from '../schedules/data.ts';
import { backwards, directedLies } from '../schedules/directed-lies.ts';
import { eventsMax, largestTraces, longSilence, processesMax } from '../schedules/directed-traces.ts';
import { directedSchedules, ordinaryAfterMany } from '../schedules/directed.ts';
import { drawGiven, type Given, givenBy } from '../schedules/given-trace.ts';
import { seededSchedule, type Size } from '../schedules/seeded.ts';
import { smallerSchedules } from '../schedules/smaller.ts';
import { tampered } from '../schedules/tampering.ts';
import { asData } from '../schedules/written-out.ts';

const size: Size = { processes: [1, processesMax], events: [0, eventsMax] };
const nothing: Schedule = written(2, []);
/** An ordinary trace, used for a module's earlier call. */
const another: Earlier = { given: givenBy(directedSchedules[0]!), calls: 2 };
/** A trace in which the function has much to report, again and again. */
const many = {
  concurrentPairs: { given: givenBy(longSilence), calls: 12 },
  verify: { given: givenBy(backwards(ordinaryAfterMany)), calls: 12 },
};
const trueTraces = [...directedSchedules.with(0, ordinaryAfterMany), nothing, ...largestTraces];

export const concurrency = scenario<Schedule, PairsAnswer>({
  id: 'concurrency',
  title: 'concurrentPairs() on true traces',
  directed: trueTraces,
  share: 10,
  seeded: (random) => seededSchedule(random, size),
  play: (schedule, subject, log) => put('concurrentPairs', schedule, subject, log, concurrentPairs),
  rules: [
    rule.traceLeftAsGiven,
    rule.answersWellFormed,
    rule.concurrentPairsAreConcurrent,
    rule.concurrentPairsComplete,
    rule.pairsInOrderOnce,
  ],
  asked: (answer) => answer.function,
  smaller: smallerSchedules,
  asData,
  fromData,
  trace: ({ given }) => drawGiven(given),
});

export const verification = scenario<Schedule, PairsAnswer>({
  id: 'verification',
  title: 'verify() on true traces, on cut ones and on ones with false stamps',
  directed: [...trueTraces, ...directedLies],
  share: 10,
  seeded: (random: Random) => {
    const schedule = seededSchedule(random, size);
    return random.chance(0.15) ? schedule : tampered(random, schedule);
  },
  play: (schedule, subject, log) => put('verify', schedule, subject, log, deniedPairs),
  rules: [
    rule.traceLeftAsGiven,
    rule.answersWellFormed,
    rule.verifyReportsOnlyFaults,
    rule.verifyReportsEveryFault,
    rule.pairsInOrderOnce,
  ],
  asked: (answer) => answer.function,
  smaller: smallerSchedules,
  asData,
  fromData,
  trace: ({ given }) => drawGiven(given),
});

function put(
  name: 'concurrentPairs' | 'verify',
  schedule: Schedule,
  subject: Subject,
  log: Log,
  rightPairs: (given: Given) => Pair[],
): PairsAnswer {
  const given = givenBy(schedule);
  const answer = ask(subject, name, given, schedule.afterMany ? many[name] : another, rightPairs(given));
  given.history.forEach(({ kind, process }, index) => {
    const { lamport, vector } = given.stamps[index]!;
    log.event(kindWords[kind], process, lamport, ...vector);
  });
  log.answer(...answer.first.pairs.flat());
  if (name === 'verify') log.reached('Traces to verify');
  if (name === 'verify') log.reached('Pairs whose stamps deny their order', answer.right.length);
  else log.reached('Concurrent pairs to find', answer.right.length);
  return answer;
}

/** All pairs of events whose vectors are concurrent, in the order that the contract requires. */
function concurrentPairs({ stamps }: Given): Pair[] {
  return pairsOf(stamps.length).filter(([i, j]) => vectorOrder(stamps[i]!.vector, stamps[j]!.vector) === 'concurrent');
}

/** All pairs in which the first event happened before the second although their stamps say otherwise. */
function deniedPairs({ stamps, truth }: Given): Pair[] {
  return pairsOf(stamps.length).filter(([a, b]) => {
    if (!truth.before(a, b)) return false;
    const first = stamps[a]!;
    const second = stamps[b]!;
    return !(first.lamport < second.lamport && vectorOrder(first.vector, second.vector) === 'before');
  });
}

function pairsOf(count: number): Pair[] {
  const pairs: Pair[] = [];
  for (let i = 0; i < count; i++) for (let j = i + 1; j < count; j++) pairs.push([i, j]);
  return pairs;
}
