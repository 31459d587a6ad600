import { expect, test } from 'vitest';
import { redis } from '#content/katas/payments-on-redis/world/redis.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { pollsOf } from '#ui/execution/story/fold.ts';
import { playSchedule } from '../world/play/play.ts';
import { at0, request } from '../world/schedule.ts';
import { traceOf } from '../world/trace/trace.ts';

async function foldsOf(times: number, round: string): Promise<string[]> {
  const program = inProcessProgram(`export async function handlePayment(_, { redis, charges, sleep, uuid }) {
    for (let n = 0; n < ${times}; n++) { ${round}; }
    return { status: 409, body: {} };
  }`);
  const schedule = { requests: [request(at0)], troubles: [], turns: [] };
  const trace = traceOf(await inTime(playSchedule(redis, schedule, subjectOf(program), silent)));
  return pollsOf(trace, new Set()).map(({ what }) => what);
}

test.each([
  ['backs off', 5, `await redis.get('k'); await sleep(50 * 2 ** n)`, 'A: 4 more calls of get'],
  ['never sleeps', 10, `await redis.get('k')`, 'A: 6 more calls of get'],
  [
    'locks each time',
    4,
    `await redis.set('lock', uuid()); await redis.del('lock'); await sleep(50)`,
    'A: 3 more rounds of set, del',
  ],
])('the polls of a handler that %s fold', async (_, times, round, what) => {
  expect(await foldsOf(times, round)).toEqual([what]);
});

test.each([
  ['a single retry', 2, `await redis.get('k')`],
  ['reads of different keys', 5, `await redis.get('k' + n)`],
  ['writes of different values', 5, `await redis.set('k', uuid())`],
  ['charges', 5, `await charges.create({ amount: 1999, currency: 'EUR', cardToken: _.body.card_token })`],
])('no fold hides %s', async (_, times, round) => {
  expect(await foldsOf(times, `${round}; await sleep(50)`)).toEqual([]);
});
