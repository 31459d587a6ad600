import { expect, it } from 'vitest';
import type { StatePart } from '#content/words/state-view.ts';
import { tablesOf } from './state-tables.ts';

const part = (title: string, nodes: number, fields: readonly string[]): StatePart => ({
  title,
  columns: [...Array(nodes).keys()].map((node) => `Node ${node}`),
  rows: fields.map((name) => ({ name, cells: [...Array(nodes).keys()].map((node) => ({ text: `${name} ${node}` })) })),
});

it('sets memory and disk of the same nodes under one head', () => {
  const [memory, disk] = [part('Memory', 3, ['term']), part('Disk', 3, ['term'])];
  expect(tablesOf([memory, disk])).toEqual([[memory, disk]]);
});

it('sets many nodes one below the other, each with its fields in a row', () => {
  const [[turned]] = tablesOf([part('Memory', 5, ['term', 'vote'])]) as [[StatePart]];
  expect(turned.columns).toEqual(['term', 'vote']);
  expect(turned.rows[4]).toEqual({ name: 'Node 4', cells: [{ text: 'term 4' }, { text: 'vote 4' }] });
});

it('keeps nodes side by side if they hold too much for a row', () => {
  const wide = part('Memory', 5, ['a', 'b', 'c', 'd', 'e']);
  expect(tablesOf([wide])).toEqual([[wide]]);
});
