import { expect, test } from 'vitest';
import { ofKata } from '#content/find-words.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { type Compared, compareFields } from './compare.ts';
import { historyOf } from './history.ts';
import { list, map, set, traceWith } from './testing/fields.ts';

const history = historyOf(
  traceWith(
    { kind: 'start', fields: { next: map({}), term: '0' } },
    { fields: { next: map({ 1: '2', 2: '2' }), term: '1' } },
    { node: 1, fields: { next: map({ 1: '9' }) } },
    { fields: { next: map({ 1: '1', 2: '2' }), term: '1' } },
    { kind: 'pause' },
    { fields: { next: map({ 1: '1', 2: '3' }), term: '1' } },
    { kind: 'crash' },
    { kind: 'restart', fields: { next: map({}), term: '1' } },
  ),
);

test('an event changes only its own node’s fields, and a start changes none', () => {
  expect([0, 1, 2, 3, 4, 5].map(history.changedBy)).toEqual([[], ['next', 'term'], [], ['next'], [], ['next']]);
  expect(history.at(4)).toMatchObject({ kind: 'read', fields: { size: 2 } });
});

test('a value leads to its last change before this event, back to its node’s start', () => {
  expect([5, 4, 3, 1, 0].map((event) => history.changeBefore(event, ['next']))).toEqual([3, 3, 1, 0, null]);
  const [next] = compareFields(new Map([['next', map({ 2: '3' })]]));
  const { path } = entriesIn(next!)[0]!;
  expect([5, 1].map((event) => history.changeBefore(event, path))).toEqual([1, null]);
});

test('a node’s fields still hold when its time is up', () => {
  const { at } = historyOf(traceWith({ fields: { n: '1' } }, { kind: 'local', ledger: { deadline: true } }));
  expect(at(1)).toMatchObject({ kind: 'read', fields: { size: 1 } });
});

test('another node’s value leads to that node’s last change', () => {
  expect(history.changeBefore(5, ['next'], 2)).toBe(2);
});

test('a restart begins afresh', () => {
  expect(history.at(6)).toEqual({ kind: 'down' });
  expect(history.changedBy(7)).toEqual([]);
  expect(history.changeBefore(7, ['term'])).toBeNull();
});

test('an event takes no blame for a change that an unread or omitted one may have made', () => {
  const count = (n: string) => ({ fields: { n } });
  const trace = traceWith(count('1'), {}, count('2'), count('3'), count('4'));
  const gappy = historyOf({ ...trace, omitted: [{ before: 4, events: 9 }] });
  expect(gappy.at(1)).toEqual({ kind: 'unread' });
  expect([2, 3, 4].map(gappy.changedBy)).toEqual([[], ['n'], []]);
  expect(gappy.changeBefore(3, ['n'])).toBe(2);
});

test('a value that was too large to read does not count as changed', () => {
  const { changedBy } = historyOf(
    traceWith({ fields: { log: { unreadable: 'large' } } }, { fields: { log: list('1') } }),
  );
  expect(changedBy(1)).toEqual([]);
});

test('the contract’s fields have no twin in any language’s spelling', () => {
  const { isTabled } = historyOf(ofKata('raft-log', { trace: { ...traceWith(), spelling: { state: 'role' } } }).trace);
  const names = ['commit_index', 'CurrentTerm', '#log', 'role', 'next', 'term'];
  expect(names.filter((name) => !isTabled(name))).toEqual(['next', 'term']);
});

const entriesIn = ({ content }: Compared): Compared[] => (content.kind === 'entries' ? content.entries : []);

/** The changed entries, at any depth. */
function changes(was: OwnValue, now: OwnValue): string[] {
  const told = (one: Compared): string[] =>
    one.content.kind === 'text' && one.change !== 'none'
      ? [[one.change, one.label, one.was, one.content.text].filter(Boolean).join(' ')]
      : entriesIn(one).flatMap(told);
  return compareFields(new Map([['field', now]]), new Map([['field', was]])).flatMap(told);
}

test.each<[string, OwnValue, OwnValue, string[]]>([
  [
    'a map',
    map({ a: '1', b: '2', c: '3' }),
    map({ a: '1', b: '5', d: '4' }),
    ['replaced b 2 5', 'added d 4', 'removed c 3'],
  ],
  ['a set', set('1', '2'), set('2', '3'), ['added 3', 'removed 1']],
  ['a list', list('1', '1'), list('1', '2', '1'), ['replaced 1 1 2', 'added 2 1']],
  ['a map of maps', map({ a: map({ n: '1', m: '1' }) }), map({ a: map({ n: '1', m: '2' }) }), ['replaced m 1 2']],
  ['a list that becomes null', list('1', map({ a: '2' })), 'null', ['replaced field [1, {a: 2}] null']],
  ['a map that was cut short', { ...map({ a: '1' }), more: 5 }, { ...map({ b: '2' }), more: 4 }, []],
])('a comparison marks just what changed in %s', (_, was, now, expected) => {
  expect(changes(was, now)).toEqual(expected);
});
