// @slow
/** Seeded random calls, made on a real server through `live`'s client and on the judge's simulated store. */
import { describe, expect, onTestFinished, test } from 'vitest';
import type { StoreCall } from '#content/families/payments/world/store-service.ts';
import { bareStore } from '#content/families/payments/world/testing/bare-store.ts';
import { table } from '#content/katas/idempotent-payments/world/table.ts';
import { redis } from '#content/katas/payments-on-redis/world/redis.ts';
import { emptyRedis } from '#content/katas/payments-on-redis/world/service.ts';
import { hourMs } from '#contract/time-units.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import { realServers } from '#ops/commands/live/testing/real-servers.ts';
import { openStore } from './open-store.ts';

type Call = [name: string, ...args: unknown[]];

const texts = ['a', 'A', 'é\0\r\n"'];

// Times to live and skips are whole hours, so the test's own duration decides no expiry.
function redisCall(random: Random): Call {
  const text = () => random.pick(['', ...texts]);
  const condition = random.pick([{}, { NX: true }, { XX: true }, { NX: false }, { IFEQ: text() }, { IFEQ: text() }]);
  const life = random.pick([{}, { KEEPTTL: true }, { PX: random.between(1, 3) * hourMs }]);
  if (random.chance(0.45)) return ['set', text(), text(), { ...condition, ...life, GET: random.chance(0.3) }];
  return random.pick<Call>([
    ['get', text()],
    ['del', text()],
    ['delex', text(), { IFEQ: text() }],
    ['pexpire', text(), random.between(-1, 3) * hourMs],
    ['pttl', text()],
  ]);
}

function tableCall(random: Random): Call {
  const text = () => random.pick(texts);
  const stamp = () => ({ createdAt: random.pick([0, 1_771_000_000_000, 1_771_000_000_000.5]) });
  const claim = { requestHash: text(), status: 'in_progress', response: null, ...stamp() };
  const answer = { status: 'completed', response: { status: 201, body: { [text()]: text() } } };
  return random.pick<Call>([
    ['insert', text(), claim, { ttlMs: random.between(1, 3) * hourMs }],
    ['get', text()],
    ['update', text(), random.pick([claim, answer, stamp(), { own: text() }]), random.pick([null, stamp()])],
    ['delete', text()],
  ]);
}

const stores = [
  {
    kata: 'payments-on-redis',
    randomCall: redisCall,
    simulate: () => bareStore(redis, emptyRedis),
    among: [
      'set OK',
      'set null',
      'set a',
      'delex 0',
      'delex 1',
      'pexpire 0',
      'pexpire 1',
      'pttl -1',
      'pttl -2',
      `pttl ${hourMs}`,
    ],
  },
  {
    kata: 'idempotent-payments',
    randomCall: tableCall,
    simulate: () => bareStore(table, { entries: [] }),
    among: ['insert true', 'insert false', 'update true', 'update false', 'get null'],
  },
].flatMap((store) => realServers(store.kata).map((installed) => ({ ...store, installed })));

if (stores.length === 0) test.skip('a real store answers as the simulated one does @full');

describe.each(stores)('$installed.name at $installed.path', ({ installed, randomCall, simulate, among }) => {
  test.for([1, 2, 3])(
    'the real and the simulated store answer 3,000 random calls alike, with seed %i',
    { timeout: 300_000 },
    async (seed) => {
      const server = await installed.start();
      onTestFinished(server.remove);
      const real = await openStore(server);
      onTestFinished(async () => void (await real.close()));
      await real.empty();
      const simulated = simulate();
      const random = randomOf(seed);
      const seen = new Set<string>();
      const startedAt = Date.now();

      for (let made = 0; made < 3_000; made++) {
        const [name, ...args] = randomCall(random);
        const expected = simulated.call(name, ...args);
        const answer = await real.perform(real.contract.read(name, args) as StoreCall, simulated.now);
        const label = JSON.stringify([made, name, ...args]);
        seen.add(`${name} ${String(expected)}`);
        if (name === 'pttl' && Number(expected) > 0) {
          expect(answer, label).toBeLessThanOrEqual(Number(expected));
          expect(answer, label).toBeGreaterThanOrEqual(Number(expected) - (Date.now() - startedAt));
        } else expect(answer, label).toEqual(expected);
        if (!random.chance(0.1)) continue;
        simulated.now += hourMs;
        await real.age(hourMs);
      }
      expect([...seen]).toEqual(expect.arrayContaining(among));
    },
  );
});
