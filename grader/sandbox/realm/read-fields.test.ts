import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { FieldReader } from './read-fields.ts';

const hidden = { unreadable: 'hidden' };
const large = { unreadable: 'large' };
const list = (...values: unknown[]) => ({ kind: 'list', entries: values.map((value) => ['', value]) });

/** Builds the class in another realm, as a warm isolate does. `ran` lists the traps that it has sprung. */
function read(members: string, above = '') {
  const source = `${above}\nclass Node {${members}\n}\nnew Node()`;
  const ran: string[] = [];
  const environment = { peers: [1, 2], send() {}, disk: { save() {} } };
  const node = runInNewContext(source, { environment, trap: (what: string) => () => ran.push(what) }) as object;
  const reader = new FieldReader((made) => {
    const text = Function.prototype.toString.call(made);
    return source.includes(text) ? text : '';
  });
  return { fields: Object.fromEntries<OwnValue>(reader.fieldsOf(node, [environment])), ran };
}

describe('the reader of a node’s fields', () => {
  test('the reader shows values, lists, sets, maps and objects as JavaScript writes them', () => {
    const { fields } = read(
      `name = 'a"b'; none = null; zero = -0; big = 7n; tick = () => 1; error = new TypeError('no');
       log = [1, , 3]; bytes = new Uint8Array(2); votes = new Set([2]); next = new Map([['a', [1]]]);
       peer = new Peer(); work = Promise.resolve(); byId = Object.assign([], { 101: 4 });`,
      'class Peer { match = 0; #secret; }',
    );
    expect(fields).toEqual({
      name: '"a\\"b"',
      none: 'null',
      zero: '-0',
      big: '7n',
      tick: '[function tick]',
      error: 'TypeError: no',
      log: list('1', 'empty', '3'),
      bytes: list('0', '0'),
      votes: { kind: 'set', entries: [['', '2']] },
      next: { kind: 'map', entries: [['"a"', list('1')]] },
      peer: { kind: 'object', name: 'Peer', entries: Object.entries({ match: '0', '#secret': hidden }) },
      work: '[Promise]',
      byId: { kind: 'object', name: 'Array', entries: [['101', '4']] },
    });
  });

  test('the reader stops at the environment, its parts, the node itself and cycles', () => {
    const { fields } = read(
      `env = environment; disk = environment.disk; save = environment.disk.save; peers = environment.peers; self = this;
       role = { node: this, env: environment, term: 1 }; both = [environment, this]; ring = [];
       constructor() { this.ring.push(this.ring); }`,
    );
    expect(fields).toEqual({
      role: { kind: 'object', entries: [['term', '1']] },
      both: list('[environment]', '[circular]'),
      ring: list('[circular]'),
    });
  });

  test('the reader names private fields, but not private methods, static fields or words in strings', () => {
    const { fields } = read(
      `#votes = new Set(); #a;#b = this.#votes; static #count = 0; #save() { return '#no' + this.#a; }
       get #size() { return 1; } // #comment
       text = '#c = 1'; has = #a in this;`,
    );
    expect(fields).toEqual({ text: '"#c = 1"', has: 'true', '#votes': hidden, '#a': hidden, '#b': hidden });
  });

  test('the reader runs no getter, iterator or conversion', () => {
    const { fields, ran } = read(
      `words = { toString: trap('toString'), toJSON: trap('toJSON'), get [Symbol.toStringTag]() { trap('tag')(); } };
       sized = new Sized([[1, 2]]); fake = Object.create(Map.prototype);
       list = Object.defineProperty([0], 0, { get: trap('entry') });
       constructor() { Object.defineProperty(this, 'term', { get: trap('getter'), enumerable: true }); }`,
      `class Sized extends Map {
         get size() { trap('size')(); } entries() { trap('entries')(); } [Symbol.iterator]() { trap('iterator')(); }
       }`,
    );
    expect(ran).toEqual([]);
    expect(fields).toMatchObject({
      sized: { kind: 'map', entries: [['1', '2']] },
      fake: hidden,
      list: list({ unreadable: 'code' }),
      term: { unreadable: 'code' },
    });
  });

  test('the reader says what exceeds its limits', () => {
    const { fields } = read(
      `long = new Array(2 ** 31).fill(0, 0, 50); boxed = new String('x'.repeat(1e7)); text = 'x'.repeat(500);
       deep = [[[[[1]]]]]; wide = Object.fromEntries(Array.from({ length: 5_000 }, (_, key) => ['k' + key, key]));
       table = Array.from({ length: 40 }, () => new Array(40).fill(0));`,
    );
    expect(fields).toMatchObject({
      long: { more: 2 ** 31 - fieldLimits.entriesMax },
      boxed: { more: 1e7 - fieldLimits.entriesMax },
      text: `"${'x'.repeat(fieldLimits.textUnitsMax)}…"`,
      deep: list(list(list(list(large)))),
      wide: large,
      table: { more: 35 },
    });
  });
});
