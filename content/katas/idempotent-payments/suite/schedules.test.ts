import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { everyStore } from '#content/families/payments/suite/scenarios.ts';
import { faultNames } from '#content/families/payments/suite/schedules/failure-modes.ts';
import { seededSchedule } from '#content/families/payments/suite/schedules/seeded.ts';
import { fromData } from '#content/families/payments/world/from-data.ts';
import { asData, type Schedule } from '#content/families/payments/world/schedule.ts';
import { mutantOf } from '#content/testing/mutants.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { expectToReplay, verdictSeed } from '#grader/kit/testing/replaying.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { randomOf } from '#grader/sim/random.ts';
import { table } from '../world/table.ts';
import suite from './index.ts';
import { exactExpiry } from './schedules.ts';

const solution = readFileSync(new URL('../solutions/key-trimmed.ts', import.meta.url), 'utf8');
const mended = inProcessProgram(solution);
/** A sample that covers each kind of schedule. All mutants would take too long. */
const sample = ['amount-in-units', 'claims-another-first-answer', 'hedged-charge', 'third-time-out-is-a-decline'];

test.each(sample)('the counterexamples of %s replay @slow', async (name) => {
  const { source } = await mutantOf('idempotent-payments', name);
  await expectToReplay(suite, inProcessProgram(source), mended);
});

/** Every store's schedules, but for those in which a call fails in a way that this contract rules out. */
const shared: Schedule[] = everyStore
  .flatMap(([, , schedules]) => schedules)
  .filter(({ troubles }) => !troubles.some((trouble) => 'how' in trouble));

test('the suite plays every shared schedule that its contract allows, and its own', () => {
  expect(suite.directed).toBe(shared.length + exactExpiry.length + faultNames.length);
});

test('every directed schedule and 300 seeded ones can be rebuilt from their data', () => {
  const random = randomOf(1);
  const seeded = Array.from({ length: 300 }, () => seededSchedule(random));
  for (const schedule of [...shared, ...exactExpiry, ...seeded])
    expect(
      fromData(
        asData(schedule).map((data, index) => new Entry(data, index)),
        table,
      ),
    ).toEqual(schedule);
});

test('a counterexample replays although its seed leads to no schedule that is like it', async () => {
  const replay = { seed: 1, schedule: asData(shared[0]!), invariant: 'money-moves-once-per-key' };
  const session = suite.open(mended, { seed: verdictSeed, schedules: 1, replay });
  expect(await inTime(session.exploring(1))).toMatchObject({ schedules: 1, broken: 0 });
});

const request = { kind: 'request', arrives: 'together', key: 'order-81', body: 0, reordered: false, lost: false };

test.each<[string, ScheduleEntry[]]>([
  ['body must be an integer from 0 to', [{ ...request, body: 99 }]],
  ['ms must be an integer from 0 to 864,000,000, but is missing', [{ ...request, arrives: 'after' }]],
  ['key must be a string of at most 1,000 characters', [{ ...request, key: 'x'.repeat(1_001) }]],
  ['has 27 requests', new Array<ScheduleEntry>(27).fill(request)],
  ['ms must be an integer from 0 to 30,000', [request, { kind: 'slow', request: 0, on: 'store', nth: 0, ms: 1e6 }]],
  ['expects no entry of that kind', [request, { kind: 'earthquake' }]],
  ['cannot rebuild', [{ kind: 'claim', fault: 'earthquake' }]],
])('a bad schedule is refused: %s', (why, schedule) => {
  const open = () => suite.open(mended, { seed: verdictSeed, schedules: 1, replay: { seed: 1, schedule } });
  expect(open).toThrow(/^Cannot replay: /);
  expect(open).toThrow(why);
});
