import { describe, expect, test } from 'vitest';
import { described, Malformed, readCount, readCounts, readList, readParts } from './reading.ts';
import { Crash, type Subject, subjectOf } from './subject.ts';

const subject: Subject = subjectOf({
  handOver: (value) => value,
  Error,
  instantiate: () => ({}),
  describe: (thrown) => ({ error: thrown instanceof Error ? thrown.message : 'something' }),
  promising: false,
  locate: () => undefined,
  listen: () => undefined,
  printed: () => '',
  reseed: () => undefined,
});
const bomb = () => {
  throw new Error('boom');
};

test.each([
  [-1, /-1/],
  [1.5, /1\.5/],
  [NaN, /NaN/],
  [Infinity, /Infinity/],
  ['7', /"7"/],
  [7n, /a bigint/],
  [null, /null/],
  [undefined, /undefined/],
  [{ valueOf: (): number => 3 }, /an object/],
  [2 ** 53, /9007199254740992/],
])('the judge refuses %s as a count', (value, told) => {
  expect(() => readCount('it', value)).toThrow(Malformed);
  expect(() => readCount('it', value)).toThrow(told);
});

test('the judge reads minus zero as zero', () => {
  expect(Object.is(readCount('it', -0), 0)).toBe(true);
});

describe('lists', () => {
  test('the judge reads only arrays and typed arrays as lists', () => {
    expect(readCounts(subject, 'it', [1, 2], 2)).toEqual([1, 2]);
    expect(readCounts(subject, 'it', Uint32Array.of(1, 2), 2)).toEqual([1, 2]);
    for (const value of ['12', { length: 2, 0: 1, 1: 2 }, new Set([1, 2]), null, () => [1, 2]])
      expect(() => readCounts(subject, 'it', value, 2)).toThrow(Malformed);
  });

  test('the judge refuses a hole in a list of counts', () => {
    expect(() => readCounts(subject, 'it', new Array(3), 3)).toThrow(/entry 0 of it is undefined/);
  });

  test('the judge refuses a huge array, and one that lies about its length', () => {
    let reads = 0;
    const huge = new Proxy([], {
      get: (_, key) => (key === 'length' ? 2 ** 31 : ((reads += 1), 0)),
    });
    expect(() => readList(subject, 'it', huge, 100)).toThrow(Malformed);
    expect(reads).toBe(0);
    for (const length of [NaN, -1, 2.5, '2', { valueOf: () => 2 }]) {
      const odd = new Proxy([], { get: () => length });
      expect(() => readList(subject, 'it', odd, 100)).toThrow(Malformed);
    }
  });

  test('the judge keeps to an array’s first length if that changes during the read', () => {
    const growing = new Proxy([] as number[], {
      get: (target, key) => {
        if (key !== 'length') target.push(0);
        return key === 'length' ? Math.max(2, target.length) : 1;
      },
    });
    expect(readCounts(subject, 'it', growing, 2)).toEqual([1, 1]);
  });
});

test('a value that throws while the judge reads it is the program’s crash', () => {
  const mined = Object.defineProperty({}, 'lamport', { get: bomb });
  expect(() => readParts(subject, 'it', mined, ['lamport'])).toThrow(Crash);
  expect(() => readList(subject, 'it', new Proxy([], { get: bomb }), 5)).toThrow(Crash);
  const { proxy, revoke } = Proxy.revocable([], {});
  revoke();
  expect(() => readList(subject, 'it', proxy, 5)).toThrow(Crash);
});

test('the judge reads each property once, in order', () => {
  const order: PropertyKey[] = [];
  const spy = new Proxy({}, { get: (_, key) => (order.push(key), 1) });
  readParts(subject, 'it', spy, ['vector', 'lamport']);
  expect(order).toEqual(['vector', 'lamport']);
});

test('the judge describes a value without running its code', () => {
  const trap = new Proxy({}, { get: bomb, getPrototypeOf: bomb, ownKeys: bomb });
  expect(described(trap)).toBe('an object');
  expect(described('x'.repeat(100_000))).toHaveLength(27);
  expect(described(Symbol('s'))).toBe('a symbol');
});

test('a program that answers with a promise crashes, and learns why', () => {
  expect(() => subject.call('send()', () => Promise.resolve())).toThrow('send() returned a promise');
  expect(() => subject.call('send()', () => ({ then: bomb }))).toThrow(Crash);
  expect(() => subject.call('send()', () => Object.defineProperty({}, 'then', { get: bomb }))).toThrow('boom');
  expect(subject.call('send()', () => ({ then: 3 }))).toEqual({ then: 3 });
});
