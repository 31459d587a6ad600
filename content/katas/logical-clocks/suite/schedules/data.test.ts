import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { expectToReplay, verdictSeed } from '#grader/kit/testing/replaying.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { randomOf } from '#grader/sim/random.ts';
import suite from '../index.ts';
import { fromData } from './data.ts';
import { directedLies } from './directed-lies.ts';
import { directedSchedules } from './directed.ts';
import { seededSchedule } from './seeded.ts';
import { tampered } from './tampering.ts';
import { asData, writtenOut } from './written-out.ts';

const solution = readFileSync(new URL('../../solutions/array-subclass.ts', import.meta.url), 'utf8');
const mended = inProcessProgram(solution);
/** A sample that covers each kind of schedule. All mutants would take too long. */
const sample = [
  'a-thousand-seeds',
  'merge-adds',
  'delivers-at-once',
  'stops-at-the-first-ordered-event',
  'verify-forgets-message-zero',
  'verify-gives-up-after-six-bad-traces',
];

test.each(sample)('the counterexamples of %s replay @slow', async (name) => {
  const { source } = await mutantOf('logical-clocks', name);
  await expectToReplay(suite, inProcessProgram(source), mended);
});

test('every directed schedule and 100 seeded ones with false stamps can be rebuilt from data', () => {
  const random = randomOf(1);
  const seeded = () => tampered(random, seededSchedule(random, { processes: [1, 6], events: [0, 40] }));
  for (const schedule of [...directedSchedules, ...directedLies, ...Array.from({ length: 100 }, seeded)])
    expect(fromData(asData(schedule).map((data, index) => new Entry(data, index)))).toEqual(writtenOut(schedule));
});

const two = { kind: 'processes', count: 2 };
const send = { kind: 'send', at: 1, process: 0, to: 1, message: 0 };

test.each<[string, ScheduleEntry[]]>([
  ['count must be an integer from 1 to 16', [{ ...two, count: 1e9 }]],
  ['a process sends to itself', [two, { ...send, to: 0 }]],
  ['arrivesAt must be an integer from 2', [two, { ...send, arrivesAt: 0 }]],
  ['take place at the same time', [two, send, { kind: 'local', at: 1, process: 1 }]],
  ['have the same number', [two, send, { ...send, at: 2 }]],
  ['vector must be a list of 2 integers', [two, send, { kind: 'claim', at: 1, vector: [1] }]],
  ['has 401 events', [two, ...Array.from({ length: 401 }, (_, at) => ({ kind: 'local', at, process: 0 }))]],
  [
    'ticks must be an integer from 0 to 400',
    [{ kind: 'simulate', processes: 2, ticks: 1e9, draws: 'seeded', seed: 1 }],
  ],
  ['cannot rebuild', [{ kind: 'simulate-often', ticks: 1, processes: 2, runs: 1e9, seed: 1, zeros: 0 }]],
])('a bad schedule is refused: %s', (why, schedule) => {
  const open = () => suite.open(mended, { seed: verdictSeed, schedules: 1, replay: { seed: 1, schedule } });
  expect(open).toThrow(/^Cannot replay: /);
  expect(open).toThrow(why);
});

test('the scenarios that share their data keep the indices by which stored counterexamples find them', () => {
  const ids = suite.scenarios.flatMap(({ id, directed }) => directed.map(() => id));
  expect(['driven-processes', 'concurrency', 'verification'].map((id) => ids.indexOf(id))).toEqual([0, 54, 73]);
});
