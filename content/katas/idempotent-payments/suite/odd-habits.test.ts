/** Right handlers pass, however long they wait, and the judge spends few steps on their waiting. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { everyRequestAnswered } from '#content/families/payments/suite/rules/answers.ts';
import { hasClaimed, isBefore } from '#content/families/payments/suite/rules/facts.ts';
import { nearlyADay, schedule, stale } from '#content/families/payments/suite/schedules/building-blocks.ts';
import { changingHands } from '#content/families/payments/suite/schedules/directed-waits.ts';
import { catalogue } from '#content/families/payments/suite/schedules/failure-modes.ts';
import { callsMax } from '#content/families/payments/world/play/environment.ts';
import { playSchedule } from '#content/families/payments/world/play/play.ts';
import { after, at0, request } from '#content/families/payments/world/schedule.ts';
import { sample } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { table } from '../world/table.ts';
import { callsAsAgreed } from './rules/times.ts';
import { brokenBy } from './testing/judge-in-process.ts';
import { guardedWaiter, longWaiters, oddHabits } from './testing/odd-habits.ts';

const typical = [
  'sleeps for a fraction of a millisecond before it reads the time',
  'stores its 422 after KEY_REUSED, and lets the first body reopen the record',
  'tries a charge eight times, and renews its claim before each',
  'keeps records for a week, and frees a key by their age',
];

test.each(sample(Object.keys(oddHabits), typical))(
  'the suite passes a handler that %s @slow',
  { timeout: 120_000 },
  async (habit) => {
    expect(await brokenBy(oddHabits[habit]!)).toEqual([]);
  },
);

/** Claims its key, charges, and answers after `pauseMs`. */
const plain = (createdAt: string, pauseMs: number) =>
  subjectOf(
    inProcessProgram(`export async function handlePayment({ body }, { store, charges, now, sleep }) {
      const record = { requestHash: 'hash', status: 'in_progress', response: null, createdAt: ${createdAt} };
      if (await store.insert('key', record, { ttlMs: 86_400_000 }))
        await charges.create({ amount: body.amount, currency: body.currency, cardToken: body.card_token });
      await sleep(${pauseMs});
      return { status: 409, body: null };
    }`),
  );

test.each([
  ['now() + 0.0003', true],
  ['now() + 0.02', true],
  ['now() + 1', false],
  ['now() - 1', false],
])(
  'a createdAt counts only if it is within a fraction of a millisecond of the clock (%s: %s)',
  async (createdAt, counts) => {
    const history = await inTime(playSchedule(table, schedule([request(at0)]), plain(createdAt, 0), silent));
    expect(callsAsAgreed.check(history) === null).toBe(counts);
  },
);

test.each([2, 9, 11])('a late retry finds its key alive although each answer takes %i minutes', async (minutes) => {
  const retries = schedule([request(at0), request(stale), request(nearlyADay)]);
  const { runs } = await inTime(playSchedule(table, retries, plain('now()', minutes * 60_000), silent));
  expect(runs.map((run) => run.creates.length)).toEqual([1, 0, 0]);
  expect(runs[2]!.arrivedAt).toBe(86_340_000);
});

test('a timer that outlasts the response does not keep its request in flight', async () => {
  const retries = schedule([request(at0), request(after(1_000)), request(after(1_000))]);
  const { runs } = await inTime(playSchedule(table, retries, subjectOf(inProcessProgram(guardedWaiter)), silent));
  expect(runs[1]!.calls.at(-1)!.settledAt).toBeGreaterThan(runs[2]!.endedAt);
  expect(isBefore(runs[1]!, runs[2]!)).toBe(true);
});

test('a claim, three charges and a last write take at most the prompt’s 117 seconds', async () => {
  const triesThreeTimes = readFileSync(join(import.meta.dirname, '../solutions/state-machine.js'), 'utf8');
  const subject = subjectOf(inProcessProgram(triesThreeTimes));
  const totalsMs: number[] = [];
  for (const one of changingHands) {
    const { runs } = await inTime(playSchedule(table, one, subject, silent));
    for (const { calls } of runs.filter((run) => run.creates.length > 0)) {
      const held = calls.slice(calls.findIndex(hasClaimed)).filter(({ name }) => name !== 'sleep');
      totalsMs.push(held.reduce((sum, { issuedAt, settledAt }) => sum + (settledAt ?? issuedAt) - issuedAt, 0));
    }
  }
  expect(Math.max(...totalsMs)).toBe(116_016);
});

test('the verdict mentions the limit of 25,000 calls if a late request exceeded it', async () => {
  const source = longWaiters['counts 12,000 polls, 10 ms apart']!.replace('12_000', '13_000');
  const crash = { ...catalogue['crash-after-charge'], timed: true } as const;
  const history = await inTime(playSchedule(table, crash, subjectOf(inProcessProgram(source)), silent));
  expect(JSON.stringify(everyRequestAnswered.check(history))).toContain('After 25,000 calls, its polls took up to 10');
});

test.each(Object.entries(longWaiters))('a handler that %s costs few steps, and is on time', async (_, source) => {
  const subject = subjectOf(inProcessProgram(source));
  const crash = catalogue['crash-after-charge'];
  const hurried = await inTime(playSchedule(table, crash, subject, silent));
  expect(hurried.calls.length).toBeLessThan(600);
  expect(everyRequestAnswered.check(hurried)).toBeNull();

  const timed = await inTime(playSchedule(table, { ...crash, timed: true }, subject, silent));
  expect(timed.runs[1]!.end).toMatchObject({ response: { status: 409 } });
  expect(timed.calls.length).toBeLessThan(callsMax);
});
