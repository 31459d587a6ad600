import { expect, test } from 'vitest';
import { answerOf } from '#content/families/payments/suite/rules/facts.ts';
import {
  first,
  killedAtCharge,
  lateAnswer,
  range,
  retry,
  schedule,
  slowStore,
  stale,
} from '#content/families/payments/suite/schedules/building-blocks.ts';
import { brokenIn } from '#content/families/payments/suite/testing/broken-in.ts';
import { playSchedule } from '#content/families/payments/world/play/play.ts';
import { request, type Schedule, type Trouble } from '#content/families/payments/world/schedule.ts';
import { applied, mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { redis } from '../world/redis.ts';
import suite from './index.ts';

const solutions = Object.fromEntries(solutionsOf('payments-on-redis').map(({ file, source }) => [file, source]));
const play = (file: string, played: Schedule) =>
  inTime(playSchedule(redis, played, subjectOf(inProcessProgram(solutions[file]!)), silent));

/** The judge never does this on Redis, but a real client does. */
const resent = (of: number): Trouble[] => range(6).map((nth) => ({ kind: 'sent-twice', request: of, nth, ms: 8 }));

test.each(Object.keys(solutions))('%s pays although its client resends every write', async (file) => {
  const { runs } = await play(file, schedule([first, retry], resent(0)));
  expect(runs.map((run) => answerOf(run)?.status)).toEqual([201, 201]);
});

test.each(['takes-over.ts', 'lock-key.ts'])('%s takes over although its client resends every write', async (file) => {
  const { runs } = await play(file, schedule([first, request(stale)], [killedAtCharge(true), ...resent(1)]));
  expect(answerOf(runs[1]!)?.status).toBe(201);
});

test.each([
  [8, 20_008],
  [25_000, 29_999],
])('a call that takes effect at %i ms is answered late, but within 30 seconds', async (effectAt, settledAt) => {
  const { calls } = await play('plain.js', schedule([first], [slowStore(0, 0, effectAt), lateAnswer(0, 0, 20_000)]));
  expect(calls[0]).toMatchObject({ effectAt, settledAt, wrote: true });
});

test('a handler may withdraw its own takeover after a failure', async () => {
  const withdraws = applied(
    [['KEEPTTL: true, GET: true })', 'KEEPTTL: true, GET: true }).catch(() => redis.delex(key, { IFEQ: takeover }))']],
    solutions['takes-over.ts']!,
  );
  expect(await brokenIn(suite, 'takeovers', withdraws)).toEqual({});
});

test('the verdict blames the deleted entry, and not the lock that expired', async () => {
  const { source } = await mutantOf('payments-on-redis', 'lock-holder-clears-the-entry');
  const broken = await brokenIn(suite, 'takeovers', source);
  expect(broken['left-claim-keeps-its-body']).toMatch(/Request B had deleted the dead server’s claim at [^.]+\.$/);
});
