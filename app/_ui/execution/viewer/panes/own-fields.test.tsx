import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ofKata } from '#content/find-words.ts';
import { traceForOthers } from '#contract/verdict/for-others.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { map, traceWith } from '#ui/execution/variables/testing/fields.ts';
import { narrationOf } from '../stepping/narration.ts';
import { Outcome } from '../stepping/outcome.tsx';
import type { Moves } from '../stepping/use-stepping.ts';
import { StatePane } from './state-pane.tsx';

const source = 'receive(from) {\n  this.next[from] = 3;\n  this.commitIndex = 1;\n}';
const others = {
  '#votes': { unreadable: 'hidden' },
  size: { unreadable: 'code' },
  deep: { unreadable: 'large' },
  'a\u202eb': '"<i>\u202e"',
} as const;
const trace = traceWith(
  { kind: 'start', fields: { commitIndex: '0', next: map({ 1: '2' }), ...others } },
  {
    kind: 'local',
    fields: { commitIndex: '1', next: map({ 1: '3' }), ...others },
    lines: [{ line: 1, within: 'receive' }],
  },
);

function paneOf(trace: Trace, isProjected = false): string {
  const shown = ofKata(trace.clients ? 'quorum-register' : 'raft-log', { trace, causes: [] });
  const props = { shown, narration: narrationOf(shown), event: 1, moves: {} as Moves, isProjected };
  return renderToStaticMarkup(<StatePane {...props} code={{ language: 'javascript', source }} />);
}
const textOf = (html: string): string => html.replace(/<[^>]+>/g, '');

test('the pane opens with the node’s own fields, and says what changed and what it cannot read', () => {
  const html = paneOf(trace);
  const [own] = textOf(html).split('Choose a value');
  expect(own).toMatch(/^Node 0’s own fieldsnext map, changed1 was 2 → , now 3/);
  expect(own).toMatch(/#votes private: .*size not read: a getter.*deep too large/);
  expect(own).toMatch(/commitIndex was 0 → , now 1$/);
  expect(html.match(/<button[^>]*tabindex="0"/g)).toHaveLength(1);
});

test('the pane makes hostile names and values visible', () => {
  expect(textOf(paneOf(trace))).toContain('a⟨U+202E⟩b &quot;&lt;i&gt;⟨U+202E⟩&quot;');
});

test('the pane shows the lines that acted, and no others', () => {
  expect(textOf(paneOf(trace))).toMatch(/Lines that actedreceive\(from\) \{\s*$/);
});

test('a folder’s pane has a table of all nodes, and lists only the fields that the table cannot hold', () => {
  const fields = { n: '1', next: map({ 1: '"a value that is too long for a cell"' }) };
  const folder = { ...traceWith({ node: 1, kind: 'crash' }, { fields }), clients: true as const };
  expect(textOf(paneOf(folder))).toMatch(
    /^MemoryNode 0 Node 1 downn1–next\[1\].*…–Node 0 in fullnext map1 .*for a cell/,
  );
  expect(paneOf(folder).match(/<button[^>]*tabindex="0"/g)).toHaveLength(1);
  expect(paneOf(traceForOthers(folder))).not.toContain('Memory');
});

test('a projector and an older verdict show neither fields nor code', () => {
  expect(paneOf(trace, true)).not.toMatch(/next|receive/);
  expect(paneOf(traceForOthers(trace))).toBe(paneOf(trace, true));
});

test('the story names the own fields that changed, and claims nothing if it cannot see them', () => {
  const outcomeIn = (trace: Trace) =>
    renderToStaticMarkup(<Outcome narration={narrationOf(ofKata('raft-log', { trace, causes: [] }))} event={1} />);
  expect(textOf(outcomeIn(trace))).toBe('changes next');
  expect(outcomeIn(traceForOthers(trace))).toBe('');
});
