import { expect, it } from 'vitest';
import { fileName } from './save-file.ts';

it.each([
  ['raft-election single-leader-per-term', 'raft-election-single-leader-per-term.svg'],
  ['../..\\ Élection:\n“one”?', 'election-one.svg'],
  ['選挙', 'execution.svg'],
  ['x'.repeat(5000), `${'x'.repeat(100)}.svg`],
])('a file may be called %j on every system', (title, name) => {
  expect(fileName(title, 'svg')).toBe(name);
});
