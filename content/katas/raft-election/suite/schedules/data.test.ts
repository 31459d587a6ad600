import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { expectToReplay, judged, verdictSeed } from '#grader/kit/testing/replaying.ts';
import { randomOf } from '#grader/sim/random.ts';
import suite from '../index.ts';
import { asData } from './data.ts';
import { directedNodes } from './directed-nodes.ts';
import { seededCluster, seededNode } from './seeded.ts';

const solution = readFileSync(new URL('../../solutions/class-with-fields.ts', import.meta.url), 'utf8');
const mended = inProcessProgram(solution);
/** A sample that covers each kind of schedule. All mutants would take too long. */
const sample = [
  'vote-forgotten-at-restart',
  'vote-cleared-in-a-save-of-its-own',
  'votes-for-everyone',
  'logs-compared-as-arrays',
  'candidate-never-tries-again',
  'heartbeat-resets-no-timer',
  'one-heartbeat-per-term',
  'leader-retires',
  'backs-off-after-ten-depositions',
  'back-off-sticks-at-its-cap',
  'followers-back-off-sticks-at-its-cap',
  'stale-vote-extends-an-expired-deadline',
];

test.each(sample)('the counterexamples of %s replay @slow', async (name) => {
  const { source } = await mutantOf('raft-election', name);
  await expectToReplay(suite, inProcessProgram(source), mended);
});

test.each(['from === 2', 'this.id > 0 && this.state === "Leader"'])(
  'the judge can replay the crash of a node that throws if %s',
  (condition) => {
    const receive = '  receive(from: number, message: Message): void {';
    const source = solution.replace(receive, `${receive} if (${condition}) throw new Error('boom');`);
    return expectToReplay(suite, inProcessProgram(source), mended);
  },
);

test('a replay rebuilds the scripted peers’ messages from the seeds if the schedule omits them', async () => {
  const seed = randomOf(verdictSeed).split(3).uint32();
  const result = await judged(suite, mended, { seed, schedule: asData(directedNodes[3]!) });
  const events = result.kind === 'explored' ? result.sample.events : [];
  expect(events.filter(({ message }) => message?.type === 'RequestVote').map(({ at }) => at)).toEqual([40, 60, 80]);
});

test('a stored counterexample still finds a seeded origin whose place a directed schedule has taken', async () => {
  let replayed = 0;
  for (let index = 138; index < 148; index++) {
    const random = randomOf(verdictSeed).split(index);
    const seed = random.uint32();
    const origin = random.pick([seededNode, seededCluster])(random);
    if (origin.peers.kind !== 'scripted' || origin.peers.moves.length === 0) continue;
    // The data has none of the peers' moves.
    const result = await judged(suite, mended, { seed, schedule: asData(origin) });
    expect(result.kind === 'explored' && result.sample.events.some(({ kind }) => kind === 'receive')).toBe(true);
    replayed += 1;
  }
  expect(replayed).toBeGreaterThan(0);
});

const world = {
  kind: 'world',
  ids: [0, 1, 2],
  seed: 1,
  commonDraws: 0,
  delayMs: 2,
  calmAt: 0,
  endAt: 6_008,
  scripted: false,
};
const alone = { ...world, scripted: true };
const log = { lastLogIndex: 0, lastLogTerm: 0, entries: 0 };
const request = { kind: 'message', at: 1, from: 1, type: 'RequestVote', term: 1, sender: 1, granted: false, ...log };

test.each<[string, ScheduleEntry[], string?]>([
  ['endAt must be a number from 0 to 20,000', [{ ...world, endAt: 1e12 }]],
  ['ids must be a list of 1 to 7 integers', [{ ...world, ids: [] }]],
  ['two nodes have the same id', [{ ...world, ids: [1, 1] }]],
  ['node must be an integer from 0 to 2, but is 3', [world, { kind: 'crash', at: 1, node: 3 }]],
  ['to must be an integer from 0 to 2, but is missing', [world, { kind: 'cut', at: 1, node: 0 }]],
  ['expects no entry of that kind', [world, { kind: 'constructor' }]],
  ['has 10,001 messages', [alone, ...new Array<ScheduleEntry>(10_001).fill(request)]],
  ['needs 6,000 ms without faults', [{ ...world, endAt: 100 }], 'leader-elected'],
  ['is never healed', [world, { kind: 'cut', at: 0, node: 0, to: 1 }], 'leader-stays'],
  ['needs the seed of the verdict', [world], 'leader-stays'],
])('a bad schedule is refused: %s', (why, schedule, invariant) => {
  const open = () => suite.open(mended, { seed: verdictSeed, schedules: 1, replay: { seed: 1, schedule, invariant } });
  expect(open).toThrow(/^Cannot replay: /);
  expect(open).toThrow(why);
});

test('a schedule from the first release opens, although a peer’s message kept its old id', () => {
  const replay = { seed: 1, schedule: [alone, { ...request, sender: 2 }] };
  expect(() => suite.open(mended, { seed: verdictSeed, schedules: 1, replay })).not.toThrow();
});
