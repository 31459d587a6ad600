// @slow
/** The property that a value arrives equal, or as the contract says, or else with its change named. */
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { Unread } from '#contract/judge/packed.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { jsonIn, jsonOf } from '#grader/facade/json.ts';
import { Crash } from '#grader/kit/world/subject.ts';
import { Inspector } from '#grader/sim/inspector.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import { readCarried, unpacked } from './carried.ts';

const cases = byDepth(2_000, 200_000);

function carry(raw: unknown) {
  const changes: string[] = [];
  const inspector = new Inspector({ Error, noteChange: (change) => void changes.push(change) }, []);
  const crash = (thrown: unknown) => new Crash(String(thrown));
  return { arrived: readCarried(raw, 'The message', { inspector, crash }).value, changes };
}

class Fields {
  value: unknown;
  constructor(value: unknown) {
    this.value = value;
  }
}

class Private {
  readonly #value: unknown;
  constructor(value: unknown) {
    this.#value = value;
  }
  get value() {
    return this.#value;
  }
}

class Converted extends Private {
  type = 'converted';
  toJSON() {
    return { type: this.type, value: this.value };
  }
}

class List extends Array<unknown> {}

function converting(fields: object, convert: () => unknown): object {
  class Convertible {
    toJSON() {
      return convert();
    }
  }
  return Object.assign(new Convertible(), fields);
}

type Wrap = (inner: unknown) => unknown;

const whole: Wrap[] = [(inner) => [inner, 1], (inner) => ({ b: inner, 7: 'a', ['__proto__']: null })];
/** The contract says that these travel as their `toJSON` does. */
const convertible: Wrap[] = [
  (inner) => new Converted(inner),
  (inner) => converting({}, () => [inner]),
  (inner) => converting({ seen: new Set([inner]) }, () => [inner]),
  (inner) => ({ toJSON: () => [inner] }),
  (inner) => [inner, new Date(0)],
];
const changing: Wrap[] = [
  (inner) => new Fields(inner),
  (inner) => new Private(inner),
  (inner) => List.of(inner),
  (inner) => [inner, undefined],
  (inner) => Object.assign([inner], { total: 1 }),
  (inner) => ({ inner, [Symbol('key')]: 1 }),
  (inner) => Object.defineProperty({ inner }, 'hidden', { value: 1 }),
  (inner) => converting({ inner }, () => 'other'),
];

function valueFrom(random: Random, wraps: readonly Wrap[]): unknown {
  let value: unknown = random.pick([null, true, 0, -2.5, 2.8e16, 5e-324, '', 'é\n"\ud800', [], {}]);
  for (let depth = random.between(0, 4); depth > 0; depth--) value = random.pick(wraps)(value);
  return value;
}

/** With classes, and with the members that equality overlooks. */
const inFull = (value: unknown): string => inspect(value, { showHidden: true, depth: null });

test('a JavaScript value arrives equal, unless a change is named', () => {
  const random = randomOf(1);
  for (let count = 0; count < cases; count++) {
    const sent = valueFrom(random, [...whole, ...whole, ...changing]);
    const { arrived, changes } = carry(sent);
    expect(changes, inFull(sent)).toHaveLength(inFull(arrived) === inFull(sent) ? 0 : 1);
  }
});

test('a value with toJSON arrives as JSON.stringify writes it, and that is named too', () => {
  const random = randomOf(2);
  for (let count = 0; count < cases; count++) {
    const sent = valueFrom(random, [...whole, ...convertible]);
    const { arrived, changes } = carry(sent);
    expect(JSON.stringify(arrived)).toBe(JSON.stringify(sent));
    expect(changes).toEqual(inFull(arrived) === inFull(sent) ? [] : [expect.stringContaining('its toJSON() returns')]);
  }
});

test.each([
  ['replaces or leaves out its field "a"', () => [1]],
  ['replaces or leaves out its field "a"', () => ({ a: 'one' })],
  ['returns undefined', () => undefined],
  ['returns something that is not JSON', () => ({ a: 1, b: new Map() })],
  ['throws SyntaxError', () => JSON.parse('')],
])('an instance still travels as its fields if its toJSON %s', (reason, toJSON) => {
  expect(carry(converting({ a: 1 }, toJSON))).toEqual({
    arrived: { a: 1 },
    changes: [expect.stringContaining(`its toJSON() ${reason}`)],
  });
});

test('an instance that holds itself is refused without trying every reading', () => {
  const loop = converting({}, () => ({ other: loop }));
  expect(() => carry(Object.assign(loop, { loop }))).toThrow(/holds itself|more than 262,144 characters/);
});

const unread = (text: string) => new Unread(text, jsonIn);
const scalars = [
  'null',
  'true',
  '0',
  '-0',
  '-12',
  '2.0',
  '2.8e+16',
  '-0.0',
  '9007199254740993',
  `${2n ** 1024n}`,
  '"a b"',
  '"é\\n"',
];
const keys = ['"10"', '"9"', '"a"', '"__proto__"', '"\\""'];

function textFrom(random: Random, depth: number): string {
  if (depth === 0 || random.chance(0.3)) return random.pick(scalars);
  const names = keys.filter(() => random.chance(0.4));
  if (random.chance(0.5)) return `[${names.map(() => textFrom(random, depth - 1)).join()}]`;
  return `{${names.map((name) => `${name}:${textFrom(random, depth - 1)}`).join()}}`;
}

test('another language’s JSON keeps its numbers and the order of its keys, and loses only spaces and escapes', () => {
  const random = randomOf(3);
  for (let count = 0; count < cases; count++) {
    const text = textFrom(random, 3);
    const written = random.chance(0.5) ? text : ` ${text.replaceAll(/[,:]/g, '$& ').replaceAll('é', '\\u00e9')}\n`;
    expect(jsonOf(carry(unread(written)).arrived)).toBe(text);
  }
});

/** An integer may have any length. */
function refuseInfinity(_: string, value: unknown, { source = '' } = {}): unknown {
  if ((value === Infinity || value === -Infinity) && !/^-?\d+$/.test(source)) throw new RangeError(source);
  return value;
}

test('the judge carries another language’s text exactly if it is JSON', () => {
  const random = randomOf(4);
  const succeeds = (action: () => unknown): boolean => {
    try {
      action();
      return true;
    } catch {
      return false;
    }
  };
  for (let count = 0; count < cases; count++) {
    const text = textFrom(random, 3);
    const at = random.between(0, text.length);
    const damaged =
      text.slice(0, at) + random.pick(['', ...',:"[]{}-0n\\\t'.split('')]) + text.slice(at + random.between(0, 1));
    const parse = () => JSON.parse(damaged, refuseInfinity);
    expect(
      succeeds(() => carry(unread(damaged))),
      damaged,
    ).toBe(succeeds(parse));
  }
});

test.each([
  [`${'['.repeat(51)}${']'.repeat(51)}`, 'nested over 50 levels deep'],
  [`["${'x'.repeat(262_141)}"]`, 'more than 262,144 characters'],
  ['[1e999]', 'holds Infinity'],
])('the limits hold for another language’s text too (%#)', (text, error) => {
  expect(() => carry(unread(text))).toThrow(error);
});

test('a trace shows a long integer with all its digits', () => {
  const { arrived } = carry(unread('[9007199254740993,9007199254740991,2.8e+16,"12345678901234567890"]'));
  expect(unpacked(arrived)).toEqual(['9007199254740993', 9007199254740991, 2.8e16, '12345678901234567890']);
});
