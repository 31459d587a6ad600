import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { LogEntry, LogRow, Logs } from '#contract/verdict/logs.ts';
import { LogBoxes } from './log-boxes.tsx';

const a: LogEntry = { term: 1, command: 'a' };
const b: LogEntry = { term: 2, command: 'b' };
const row = (name: string, ...entries: LogEntry[]): LogRow => ({ name, status: 'follower', entries, commitIndex: 0 });
const drawn = (logs: Logs): string => renderToStaticMarkup(<LogBoxes logs={logs} />);
const spoken = (logs: Logs): string[] => drawn(logs).match(/(?<=role="img" aria-label=")[^"]+/g) ?? [];

test('a screen reader hears which entries are committed, and which are unsaved', () => {
  const rows = [{ ...row('Node 0', a, a, b), commitIndex: 1, saved: 2 }];
  expect(spoken({ rows })).toEqual(['“a” of term 1, committed', '“a” of term 1', '“b” of term 2, unsaved']);
});

test('a lost entry is marked only at its index, and named even if no log has it', () => {
  const lost = { ...a, index: 1 };
  const rows = [row('Node 0', a), row('Node 1', b, a)];
  expect(spoken({ rows, lost })).toEqual(['“a” of term 1, lost', '“b” of term 2', '“a” of term 1']);
  expect(drawn({ rows: [row('Node 0')], lost })).toContain('Lost: entry 1, “a” of term 1');
});

test('a command can neither stretch its box nor reverse the text after it', () => {
  const command = `\u202E${'x'.repeat(39)}`;
  expect(drawn({ rows: [row('Node 0', { term: 1, command })] })).not.toMatch(/\u202E|x{13}/);
});
