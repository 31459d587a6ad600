import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bareStore } from '#content/families/payments/world/testing/bare-store.ts';
import { redis } from './redis.ts';
import { emptyRedis } from './service.ts';

type Row = [sentMs: number, answeredMs: number, command: string, answer: string | number | null | { error: string }];

const recorded = join(import.meta.dirname, '../recorded');
const open = () => bareStore(redis, emptyRedis);
const failover = (writes = Infinity) => redis.failover!(writes);

function optionsOf([name, ...rest]: string[]): object {
  if (name === undefined) return {};
  const value = name === 'PX' ? Number(rest.shift()) : name === 'IFEQ' ? rest.shift() : true;
  return { [name]: value, ...optionsOf(rest) };
}

function callOf(command: string): [name: string, ...args: unknown[]] {
  const [name, key, ...rest] = command.split(' ').map((word) => (word === '""' ? '' : word));
  if (name === 'SET') return ['set', key, rest[0], optionsOf(rest.slice(1))];
  return [name!.toLowerCase(), key, name === 'DELEX' ? optionsOf(rest) : Number(rest[0])];
}

test.each(readdirSync(recorded).filter((file) => file.endsWith('.json')))(
  'the simulated Redis answers as a real one did in %s',
  (file) => {
    const store = open();
    let isFull = false;
    for (const [sentMs, answeredMs, command, real] of JSON.parse(readFileSync(join(recorded, file), 'utf8')) as Row[]) {
      store.now = sentMs;
      const [name, ...args] = callOf(command);
      if (name === 'replicaof') store.apply(failover());
      if (command.startsWith('CONFIG SET maxmemory')) isFull = command.endsWith('1');
      if (!(name in redis.functions)) continue;

      const code = isFull && redis.failure(name, 'turned-away');
      const answer = code ? { code } : store.call(name, ...args);
      const error = typeof real === 'object' && real?.error.split(' ')[0];
      // The README says why the contract is stricter about NX after IFEQ.
      if (error === 'ERR' || /IFEQ \S+ NX/.test(command)) expect(answer, command).toHaveProperty('misused');
      // The write that set the time to live took up to a millisecond too.
      else if (name === 'pttl' && Number(real) > 0)
        expect(Math.abs(Number(answer) - Number(real)), command).toBeLessThanOrEqual(answeredMs - sentMs + 1);
      else expect(answer, command).toEqual(error ? { code: error } : real);
    }
  },
);

test('a key lives for exactly its time to live', () => {
  const store = open();
  store.call('set', 'k', 'v', { PX: 100 });
  store.now = 99;
  expect([store.call('get', 'k'), store.call('pttl', 'k')]).toEqual(['v', 1]);
  store.now = 100;
  expect([store.call('get', 'k'), store.call('pttl', 'k')]).toEqual([null, -2]);
});

describe('a failover', () => {
  test.each([
    [999, null],
    [1_000, 'v'],
  ])('a failover %i ms after a write leaves %s', (now, left) => {
    const store = open();
    store.call('set', 'k', 'v');
    store.now = now;
    store.apply(failover());
    expect(store.call('get', 'k')).toBe(left);
  });

  test.each([
    [0, ['3', '2']],
    [1, ['1', '2']],
    [2, ['1', null]],
    [3, [null, null]],
  ])('a failover loses the latest %i writes across keys, and counts no call that changed nothing', (writes, left) => {
    const store = open();
    store.call('set', 'a', '1');
    store.call('set', 'b', '2');
    store.call('set', 'a', '3');
    store.call('set', 'a', '4', { NX: true });
    store.call('del', 'missing');
    store.apply(failover(writes));
    expect([store.call('get', 'a'), store.call('get', 'b')]).toEqual(left);
  });
});

test.each<[string, unknown[], string]>([
  ['get', [7], 'key is'],
  ['set', ['k', { status: 201 }], 'value is'],
  ['set', ['k', 'v', 'NX'], 'options is'],
  ['set', ['k', 'v', { EX: 5 }], 'EX'],
  ['set', ['k', 'v', { NX: 1 }], 'NX is'],
  ['set', ['k', 'v', { PX: NaN }], 'PX is'],
  ['set', ['k', 'v', { IFEQ: null }], 'IFEQ is'],
  ['delex', ['k', 'v'], 'IFEQ is'],
  ['pexpire', ['k', '5'], 'time to live is'],
])('%s refuses the arguments %j', (name, args, words) => {
  expect(open().call(name, ...args)).toEqual({ misused: expect.stringContaining(words) });
});
