/** Scenario: calls `simulate` twice with each random sequence, both seeded and awkward ones. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Random } from '#grader/sim/random.ts';
import { kindWords } from '../../world/kinds.ts';
import { drawLines } from '../../world/simulated.ts';
import { booksOf, drawClocked } from '../books/clocked.ts';
import { type Call, repeated } from '../books/repeated.ts';
import { causeOf } from '../rules/causes.ts';
import * as rule from '../rules/clocks.ts';
import * as own from '../rules/simulate.ts';
import { callFromData } from '../schedules/data.ts';
import { sequenceNames } from '../schedules/sequences.ts';

const plain = { draws: 'seeded', between: null } as const;
const awkward = sequenceNames.filter((name) => name !== 'seeded');

/** The rules that need only one pass over one trace. */
export const eventRules = [
  own.ofSimulate(own.traceWellFormed),
  own.ofSimulate(own.oneEventPerTick),
  own.ofSimulate(own.messageNumbersAreUnique),
  own.ofSimulate(own.receiveFollowsSend),
  own.ofSimulate(own.deliveredOnce),
  own.ofSimulate(own.neverToItsSender),
  own.ofTrace(rule.ownEntryCountsEvents, own.orChangedLater),
  own.ofTrace(rule.onlyOwnEntryMoves, own.orChangedLater),
  own.ofTrace(rule.mergeTakesMaximum, own.orChangedLater),
  own.ofTrace(rule.lamportAdvancesByOne),
  own.ofTrace(rule.lamportExceedsBoth),
];

export const simulatedRuns = scenario<Call, own.Simulated>({
  id: 'simulated-runs',
  title: 'simulate() with ordinary and with awkward random sequences',
  directed: [
    ...awkward.flatMap((draws) =>
      [1, 2, 3, 5].map((processes) => ({ ...plain, processes, ticks: 30, draws, seed: processes })),
    ),
    ...[0, 1, 2].map((ticks) => ({ ...plain, processes: 3, ticks, seed: ticks })),
    { ...plain, processes: 3, ticks: 400, seed: 4 },
    { ...plain, processes: 3, ticks: 30, seed: 5, between: 5 },
    { ...plain, processes: 5, ticks: 30, seed: 6, between: 2 },
    { ...plain, processes: 2, ticks: 30, seed: 7, between: 1 },
    { ...plain, processes: 1, ticks: 6, seed: 8, between: 2 },
  ],
  share: 20,
  seeded: (random: Random) => ({
    processes: random.between(1, 5),
    ticks: random.between(0, random.pick([12, 48])),
    draws: random.chance(0.6) ? 'seeded' : random.pick(sequenceNames),
    seed: random.uint32(),
    between: random.chance(0.4) ? random.between(1, 5) : null,
  }),
  play,
  rules: [
    ...eventRules,
    own.ofTrace(rule.vectorOrderIsCausality, own.orChangedLater),
    own.ofSimulate(own.sameSequenceSameTrace),
  ],
  causeOf: ({ books }, ruleId, findings) => books && causeOf(books, ruleId, findings),
  // A shorter run with a different sequence serves as well, because few of a long run's early events bear on its
  // failure.
  *smaller(call) {
    for (let processes = 1; processes < call.processes; processes++) yield { ...call, processes };
    for (const ticks of [0, 1, 2, 3, 4, 5, 6, 8, 12])
      for (let seed = 0; seed < 24 && ticks < call.ticks; seed++) yield { ...call, ticks, draws: 'seeded', seed };
    for (const ticks of [call.ticks >> 1, call.ticks - 4, call.ticks - 1])
      if (ticks >= 0 && ticks < call.ticks) yield { ...call, ticks };
  },
  asData: ({ between, ...call }) => [{ kind: 'simulate', ...call, ...(between === null ? {} : { between }) }],
  fromData: callFromData,
  trace: drawSimulated,
});

export function drawSimulated({ processes, books, trace }: own.Simulated): Trace {
  const drawn = books ? drawClocked(books) : drawLines(processes, trace.lines);
  if (trace.malformed === null && drawn.events.length > 0) return drawn;
  // An unreadable line or an empty trace still needs an event for the violation to point at.
  const state: TraceEvent['state'] = trace.malformed === null ? {} : { unreadable: trace.malformed };
  const unread: TraceEvent = { at: trace.lines.length, node: 0, kind: 'start', state };
  return { ...drawn, events: [...drawn.events, unread] };
}

function play(call: Call, subject: Subject, log: Log): own.Simulated {
  const { processes, ticks } = call;
  const { simulate, trace, difference } = repeated(subject, call);
  const books = trace.malformed === null ? booksOf(processes, trace.lines) : null;
  for (const { kind, process, lamport, vector } of trace.lines) log.event(kindWords[kind], process, lamport, ...vector);
  log.reached('Simulations run');
  return { simulate, processes, ticks, trace, difference, books };
}
