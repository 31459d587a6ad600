/** What a trace adds to the nodes' own state: the network, and the judge's count of votes. */
import { describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate } from '#grader/sim/world/schedule.ts';
import { traceOf } from '../world/trace.ts';
import suite from './index.ts';
import { Player } from './play/player.ts';
import type { RaftSchedule } from './schedules/schedule.ts';

const { source } = await mutantOf('raft-election', 'vote-forgotten-at-restart');

/** Plays three nodes. A message takes 5 ms unless `fates` says otherwise. */
function played({ faults = [], fates = [], endAt = 400 }: { faults?: WorldFault[]; fates?: Fate[]; endAt?: number }) {
  const network = { delayMinMs: 5, delayMaxMs: 5, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };
  const schedule: RaftSchedule = {
    world: {
      ids: [0, 1, 2],
      disks: [null, null, null],
      seed: 3,
      commonDraws: 0,
      network,
      faults,
      moments: [],
      fates,
      calmAt: endAt,
      endAt,
    },
    triggers: [],
    peers: { kind: 'submission' },
    liveness: null,
  };
  const player = new Player([]);
  const { happened, written } = player.play(schedule, subjectOf(inProcessProgram(source)), silent);
  return traceOf(written(), happened);
}

const sentIn = ({ events }: Trace) => events.flatMap(({ at, sent = [] }) => sent.map((message) => ({ at, message })));
const received = ({ events }: Trace, id: number) => events.filter(({ message }) => message?.id === id);
const votes = (event: TraceEvent) => event.ledger?.['votes'];

describe('a partition', () => {
  const faults: WorldFault[] = [
    { kind: 'cut', at: 50, node: 0, to: 1 },
    { kind: 'cut', at: 60, node: 2, to: 1 },
    { kind: 'heal', at: 300, node: 0, to: 1 },
    { kind: 'cut', at: 5_000, node: 1, to: 2 },
  ];

  test('a trace shows exactly which links a partition cut, and when', () => {
    expect(played({ faults, endAt: 600 }).cuts).toEqual([
      { from: 0, to: 1, since: 50, until: 300 },
      { from: 2, to: 1, since: 60 },
    ]);
  });

  test('a partition loses only the messages on its cut links', () => {
    for (const { at, message } of sentIn(played({ faults, endAt: 600 }))) {
      const cut = message.to === 1 && at >= 50 && (message.from === 2 || at < 300);
      expect(message.arrives).toHaveLength(cut ? 0 : 1);
    }
  });

  test('a trace without a partition mentions none', () => expect(played({})).not.toHaveProperty('cuts'));
});

describe('a message', () => {
  test('a lost message is marked as lost, and never received', () => {
    const first = { nth: 0, outcome: 'drop' as const };
    const trace = played({ fates: [0, 1, 2].flatMap((from) => [0, 1, 2].map((to) => ({ from, to, ...first }))) });
    const { message } = sentIn(trace)[0]!;
    expect(message.arrives).toEqual([]);
    expect(received(trace, message.id)).toEqual([]);
  });

  test('a duplicated message is received twice, at the announced times', () => {
    const fates = [0, 1, 2].flatMap((from) => [0, 1, 2].map((to) => ({ from, to, nth: 0, outcome: 30, duplicate: 7 })));
    const trace = played({ fates });
    const { at, message } = sentIn(trace)[0]!;
    expect(message.arrives!.map((arrival) => Math.round(arrival - at))).toEqual([7, 30]);
    expect(received(trace, message.id).map((event) => event.at)).toEqual(message.arrives);
  });
});

test('the ledger gives a leader a majority, its own vote first, and each voter one vote', () => {
  const { events } = played({});
  const won = events.find(({ state }) => state['state'] === 'Leader')!;
  const voter = events.find(({ sent }) => sent?.some(({ type }) => type === 'RequestVoteReply'))!;
  expect(votes(won)).toEqual({ given: [won.node], held: [won.node, voter.node] });
  expect(votes(voter)).toEqual({ given: [won.node], held: [] });
});

test('the judge remembers a vote that a crash made its node forget', () => {
  const calm = played({});
  const voter = calm.events.find(({ sent }) => sent?.some(({ type }) => type === 'RequestVoteReply'))!;
  const faults = lasting({ kind: 'crash', at: voter.at + 0.5, node: voter.node }, voter.at + 1.5);
  const restart = played({ faults }).events.find(({ kind }) => kind === 'restart')!;
  expect(restart.state['votedFor']).toBe(null);
  expect(votes(restart)).toEqual(votes(voter));
});

test('a counterexample of the bonus shows two sides, with every link between them cut', async () => {
  const { source } = await mutantOf('raft-election', 'one-heartbeat-per-term');
  const session = suite.open(inProcessProgram(source), { seed: 7301, schedules: 300 });
  session.explore(Infinity);
  const result = session.conclude();
  const violations = result.kind === 'explored' ? result.violations : [];
  const { message, counterexample } = violations.find(({ invariant }) => invariant === 'partition-majority-elects')!;
  expect(message).toContain('everyone on its side followed it');
  const { trace } = counterexample;
  const isCut = (from: number, to: number) => trace.cuts!.some((cut) => cut.from === from && cut.to === to);
  const reached = (from: number) => trace.events.map(({ node }) => node).filter((to) => !isCut(from, to));
  const sides = new Set(Array.from({ length: trace.nodes }, (_, node) => [...new Set(reached(node))].sort().join()));
  expect([...sides].map((side) => side.split(',').length).sort()).toEqual([2, 3]);
});
