import { expect, test } from 'vitest';
import { describeFormat } from '../checks/format-report.ts';
import type { Finding } from '../checks/inspector.ts';
import { describeTypes } from '../checks/type-state.ts';
import { formattingOf, markOf, stateOf } from './findings.ts';

const formatted = 'package solution\n\nfunc Handle() {\n\t// why\n\treturn\n}\n';
const clean = { kind: 'inspected', problems: [], formatted } satisfies Finding;
const unparsed = (message: string): Finding => ({
  ...clean,
  formatted: null,
  problems: [{ line: 3, column: 1, message }],
});
const offline: Finding = { kind: 'hindered', reason: 'offline' };

test('the editor’s status claims only what Go’s compiler has said', () => {
  const foot = (finding: Finding) => describeTypes('go', stateOf(finding, null));
  expect(foot(clean)).toBe('Go ready, 0 problems');
  expect(foot(offline)).toBe('Go not checked: offline');
});

test('the line meter counts the lines after gofmt, and shows nothing if gofmt gave no text', () => {
  expect(stateOf(clean, 'Handle').lines).toEqual({ kind: 'counted', lines: 3 });
  for (const finding of [unparsed('syntax error'), offline]) expect(stateOf(finding, 'Handle').lines).toBeUndefined();
});

test('formatting keeps the text’s line endings, and says why if it cannot format', () => {
  expect(formattingOf(clean, 'package solution\r\n')).toMatchObject({ source: formatted.replaceAll('\n', '\r\n') });
  const words = (finding: Finding) => describeFormat(formattingOf(finding, '')).words;
  expect(words(unparsed('syntax error: unexpected }'))).toBe(
    'Can’t format: fix the syntax error on line 3 first. unexpected }',
  );
  expect(words(unparsed('The compiler ran out of time on your code.'))).toContain('can’t handle this code');
  expect(words(offline)).toContain('Check your connection');
});

test('an error mark covers its name, and stays visible at the end of a line or file', () => {
  const lines = ['import "os"', '\tn.env.Sned(1)'];
  const marked = (line: number, column: number) => {
    const { startLineNumber, startColumn, endColumn } = markOf({ line, column, message: '' }, lines);
    return lines[startLineNumber - 1]!.slice(startColumn - 1, endColumn - 1);
  };
  expect([marked(1, 8), marked(2, 8), marked(2, 15), marked(9, 99)]).toEqual(['"os"', 'Sned', ')', ')']);
});
