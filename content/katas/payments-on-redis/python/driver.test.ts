// @slow
/** What a learner who writes Python gets from the contract. The content test judges the solution and the mutants. */
import { expect, test } from 'vitest';
import { oddKey, tourOf } from '#content/families/payments/suite/testing/tour.ts';

const kata = 'payments-on-redis';
const timeout = { timeout: 120_000 };

const source = `
from payments_on_redis import *

async def show(call):
    try:
        print(await call)
    except (RedisError, ChargeError) as error:
        print(type(error).__name__)

async def handle_payment(request, env):
    key = request.headers["idempotency-key"]
    redis = env.redis
    await show(redis.set(key, "a"))
    await show(redis.get(key))
    await show(redis.set(key, "a", xx=True))
    await show(redis.set(key, "a", nx=True, px=60_000))
    await show(redis.set(key, "b", nx=True, get=True))
    await show(redis.set(key, "b", ifeq=""))
    await show(redis.set(key=key, value=key, ifeq="a", keepttl=True, px=None))
    await show(redis.get(key))
    await show(redis.pttl(key))
    await show(redis.pexpire(key, 1_000))
    await show(redis.delex(key, ifeq="a"))
    await show(redis.delex(key, ifeq=key))
    await show(redis.set(key, "c", get=True))
    await show(redis.pttl(key))
    await show(redis.delete(key))
    for downstream in (None, None, None, key):
        await show(env.charges.create(**request.body, idempotency_key=downstream))
    await show(env.charges.create(amount=1, currency="EUR", card_token="tok", idempotency_key=key))
    before = env.now()
    await env.sleep(250)
    print(env.now() - before, env.hash({"a": 1, "b": 2}) == env.hash({"b": 2, "a": 1}), env.uuid() != env.uuid())
    await redis.set(key, "a", px=0.5)
`;

test('a program can use all of the contract, and a bad call is reported in Python’s words', timeout, async () => {
  const { printed, misuse } = await tourOf({ kata, language: 'python', source });
  expect(printed).toEqual([
    'OutOfMemory',
    'Unavailable',
    'None',
    'True',
    'a',
    'None',
    'True',
    oddKey,
    '59960',
    '1',
    '0',
    '1',
    'None',
    '-1',
    '1',
    'ChargeUnavailable',
    'ChargeTimeout',
    'CardDeclined',
    "Charge(id='ch_1', amount=1999, currency='EUR')",
    'KeyReused',
    '250 True True',
  ]);
  expect(misuse.message).toContain('its px is 0.5, not a positive integer; the signature is set(key, value, nx=…,');
  expect(misuse.line).toBe('await redis.set(key, "a", px=0.5)');
});
