import { expect, test } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { historyOf } from './history.ts';
import { fieldColumns, fieldRows } from './side-by-side.ts';
import { list, map, set, traceWith } from './testing/fields.ts';

const copy = (value: string, counter: string): OwnValue => ({ ...map({ value, counter }), kind: 'object' });

function columnsAfter(trace: Trace, event = trace.events.length - 1) {
  const columnAt = fieldColumns(trace, historyOf(trace));
  return Array.from({ length: trace.nodes }, (_, lane) => columnAt(event, lane));
}

const rowsAfter = (trace: Trace): string[] =>
  fieldRows(columnsAfter(trace)).map(({ name, cells }) =>
    [name, ...cells.map((cell) => (cell?.changed ? `${cell.was} → ${cell.text}` : (cell?.text ?? '–')))].join(' | '),
  );

const twoNodes = (one: Record<string, OwnValue>, other = one) => traceWith({ fields: one }, { node: 1, fields: other });

test('the fields that differ come first, and an equal counter stays beside its values', () => {
  const many = set(...'123456789');
  const trace = traceWith(
    { fields: { needed: '2', heard: many, copy: copy('"v1"', '1') } },
    { node: 1, fields: { needed: '2', heard: set(), copy: copy('null', '0') } },
    { node: 1, fields: { needed: '2', heard: set(), copy: copy('"v2"', '1') } },
  );
  expect(rowsAfter(trace)).toEqual([
    'copy.value | "v1" | null → "v2"',
    'copy.counter | 1 | 0 → 1',
    'heard | 9 items | {}',
    'needed | 2 | 2',
  ]);
  expect(fieldRows(columnsAfter(trace)).map(({ differs }) => differs)).toEqual([true, false, true, false]);
});

test('Python’s tuples and dictionaries get a row per entry if one row is too short', () => {
  const fields = {
    pair: list('1', '2'),
    copy: list('1', '339', "'a long value'"),
    vote: map({ "'candidate'": '1', "'term'": '2' }),
  };
  const names = fieldRows(columnsAfter(twoNodes(fields))).map(({ name }) => name);
  expect(names).toEqual(['pair', 'copy[0]', 'copy[1]', 'copy[2]', 'vote.candidate', 'vote.term']);
});

test('a node may lack another group’s field, or hold null instead of a record', () => {
  expect(rowsAfter(twoNodes({ jobs: '1', copy: 'null' }, { copy: copy('"v1"', '1') }))).toEqual([
    'copy | null | 2 items',
    'jobs | 1 | –',
  ]);
});

test('a node shows no fields before its start, while it is down, or if it may have acted unseen', () => {
  const trace = traceWith({ fields: { n: '1' } }, { node: 1, fields: { n: '2' } }, { kind: 'crash' });
  const absences = (trace: Trace, event: number) => columnsAfter(trace, event).map(({ absence }) => absence);
  expect(absences(trace, 0)).toEqual([undefined, 'not started']);
  expect(absences(trace, 2)).toEqual(['down', undefined]);
  expect(absences({ ...trace, omitted: [{ before: 1, events: 9 }] }, 1)).toEqual(['not read', undefined]);
  expect(rowsAfter(traceWith({}, { node: 1 }))).toEqual([]);
});

test('hostile and large values take one short row each, and unreadable ones none', () => {
  const wide = (value: OwnValue) => map(Object.fromEntries([...'abcdefgh'].map((key) => [key, value])));
  const fields = {
    'a\u202eb': `"\u202e${'x'.repeat(999)}"`,
    deep: wide(wide(wide('1'))),
    '#env': { unreadable: 'hidden' },
  } as const;
  expect(rowsAfter(twoNodes(fields))).toEqual([
    'a⟨U+202E⟩b | "⟨U+202E⟩xxxxxxxx… | "⟨U+202E⟩xxxxxxxx…',
    'deep | 8 items | 8 items',
  ]);
});
