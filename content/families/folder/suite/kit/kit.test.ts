/** No check runs a suite's types, so the kit must make sense of what an author passes by mistake. */
import { expect, test } from 'vitest';
import type { Breach, Planned, Question, WitnessedEvent } from '#contract/judge/suite-link.ts';
import type { Client, History, Rule } from '../../kit.d.ts';
import { findRepeat } from './checks.ts';
import kit from './index.ts';
import { linearizable } from './linearizable.ts';
import { say } from './say.ts';

const answer = (suite: object, question: Question): unknown =>
  JSON.parse(JSON.stringify(kit.answer({ request: () => undefined, ...suite }, question, () => undefined)));

/** Judges a put of 7 and a get that returns it. A cited event reads as `#` and its order. */
function sentence(rule: (history: History) => unknown): string | undefined {
  const events: WitnessedEvent[] = [
    { kind: 'request', node: 1, at: 10, order: 0, operation: 'put', value: 7 },
    { kind: 'reply', node: 1, at: 20, order: 1, request: 0, value: null },
    { kind: 'request', node: 2, at: 30, order: 2, operation: 'get' },
    { kind: 'reply', node: 2, at: 40, order: 3, request: 2, value: 7 },
  ];
  const seen = { nodes: [1, 2], survivors: [1, 2], events, faults: [], faultsEndedAt: 0, messages: 0 };
  const [breach] = answer({ always: { rule } }, { kind: 'judge', seed: 0, ...seen }) as Breach[];
  return breach?.sentence
    .map((part) => (typeof part === 'number' ? `#${part}` : typeof part === 'string' ? part : part.value))
    .join('');
}

test('say takes a whole sentence in brackets, and any values after it', () => {
  const long = 'A node counted too little. '.repeat(9);
  expect(sentence(() => say(long))).toBe(long);
  expect(sentence(({ replies }) => say('It answered', [7], replies[1]))).toBe('It answered [7] #3');
});

test.each([
  [new Set([2, 1]), '[2,1]'],
  [new Map([['a', new Set([1])]]), '{"a":[1]}'],
  [new Map([[1, 2]]).keys(), '[1]'],
  [{ lost: [undefined, NaN], at: -Infinity }, '{"lost":[undefined,NaN],"at":-Infinity}'],
  [undefined, 'undefined'],
  [10n, '10'],
  [() => 1, 'a function'],
  [{ b: ['"', null], a: 1.5 }, '{"b":["\\"",null],"a":1.5}'],
  [[say`One.`, say`Two.`], 'One. Two.'],
])('say writes %o as %s', (value, text) => {
  expect(sentence(() => say`${value}`)).toBe(text);
});

test('say quotes a list of requests, although each and its reply hold each other', () => {
  expect(sentence(({ requests }) => say`${requests.slice(1)}`)).toMatch(/^\[\{"kind":"request".*"request":…/);
});

test('say keeps a stray backslash', () => {
  expect(sentence(() => say`It read C:\users.`)).toBe('It read C:\\users.');
});

test('an event in a plain string reads as its time', () => {
  expect(sentence(({ replies }) => `It answered ${replies[0] as unknown as string}.`)).toBe('It answered at 20 ms.');
});

test('findRepeat compares Sets and Maps by their members', () => {
  const moments = [0, 1, 2].map((order) => ({ node: 0, at: 0, order }));
  const repeated = (...keys: unknown[]) => findRepeat(moments, ({ order }) => keys[order] as never)?.again.order;
  expect(repeated(new Set([1, 2]), new Set([3]), new Set([2, 1]))).toBe(2);
  expect(repeated(new Map([[1, 2]]), new Map([[1, 3]]), new Map([[2, 2]]))).toBeUndefined();
  expect(repeated([1, 2], [2, 1], { a: 1, b: 2 })).toBeUndefined();
  expect(repeated({ a: 1, b: 2 }, { b: 2, a: 1 })).toBe(1);
});

test('requests whose keys are equal lists share a state', () => {
  const rule: Rule = linearizable<number>({
    initial: 0,
    key: () => ['table', 'row'] as never,
    step: (value, request) => (request.operation === 'put' ? [request['value'], null] : [value, value]),
  });
  expect(sentence(rule)).toBeUndefined();
});

test('a request may pick from a Set, and carry a Set or a Map', () => {
  const request = ({ random }: Client) => ({
    operation: 'put',
    picked: random.pick(new Set(['a']) as never),
    value: new Map([['tags', new Set([1])]]),
  });
  const { requests } = answer({ request }, { kind: 'plan', seed: 1, nodes: [1], targets: [1] }) as Planned;
  expect(requests).toEqual([{ operation: 'put', picked: 'a', value: { tags: [1] } }]);
  expect(
    answer({ finalRequest: { operation: 'get', keys: new Set(['a']) } }, { kind: 'outline', seed: 0 }),
  ).toMatchObject({
    always: [],
    eventually: [],
    finalRequest: { operation: 'get', keys: ['a'] },
  });
});
