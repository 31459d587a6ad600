import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import { EventTable } from '#ui/execution/inline/event-table.tsx';

const asked = { id: 0, from: 0, to: 1, type: 'insert', body: { key: 'k', record: { status: 'in_progress' } } };
const answered = { id: 1, from: 1, to: 0, type: 'insert → true' };
const trace: Trace = {
  nodes: 2,
  lanes: ['Request A', 'Store'],
  events: [
    { at: 0, node: 0, kind: 'start', state: { request: 'A' }, sent: [asked] },
    { at: 8, node: 1, kind: 'receive', message: asked, state: {}, sent: [answered] },
    { at: 8, node: 0, kind: 'receive', message: answered, state: { request: 'A' } },
    { at: 9, node: 0, kind: 'local', state: { request: 'A', answer: 'none' } },
  ],
};

/** Rows as their cells' texts. */
const rowsOf = (markup: string) =>
  [...markup.matchAll(/<tr.*?<\/tr>/g)].map(([row]) =>
    [...row.matchAll(/<t[hd].*?<\/t[hd]>/g)].map(([cell]) => cell.replace(/<[^>]+>/g, '').trim()),
  );

it('payments have a row per call, and every cited event has a row and its number', () => {
  const rows = rowsOf(renderToStaticMarkup(<EventTable trace={trace} caption="" causes={[1, 3]} violatedAt={3} />));
  expect(rows.slice(0, 2)).toEqual([
    ['ms', 'From', 'Call', 'Result'],
    ['8', 'A', 'insert claim (cause 1)1', 'true'],
  ]);
  expect(rows).toHaveLength(3);
  expect(rows[2]![2]).toMatch(/\(cause 2\)/);
});
