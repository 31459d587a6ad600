import { expect, it } from 'vitest';
import type { StatePart } from '#content/words/tables.ts';
import { tablesOf } from './state-pane.tsx';

const part = (title: string, nodes: number, fields: readonly string[]): StatePart => ({
  title,
  columns: [...Array(nodes).keys()].map((node) => `Node ${node}`),
  rows: fields.map((name) => ({ name, cells: [...Array(nodes).keys()].map((node) => ({ text: `${name} ${node}` })) })),
});

it('the same nodes’ memory and disk share one table', () => {
  const memory = part('Memory', 3, ['term']);
  const disk = part('Disk', 3, ['term']);
  expect(tablesOf([memory, disk])).toEqual([[memory, disk]]);
});

it('a state table gives each node a row if there are many nodes', () => {
  const [[turned]] = tablesOf([part('Memory', 5, ['term', 'vote'])]) as [[StatePart]];
  expect(turned.columns).toEqual(['term', 'vote']);
  expect(turned.rows[4]).toEqual({ name: 'Node 4', cells: [{ text: 'term 4' }, { text: 'vote 4' }] });
});

it('a state table keeps nodes side by side if they have too many fields for a row', () => {
  const wide = part('Memory', 5, ['a', 'b', 'c', 'd', 'e']);
  expect(tablesOf([wide])).toEqual([[wide]]);
});
