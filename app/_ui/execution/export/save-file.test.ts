import { expect, it } from 'vitest';
import { fileName } from './save-file.ts';

it.each([
  ['raft-election single-leader-per-term', 'raft-election-single-leader-per-term.svg'],
  ['../..\\ Élection:\n“one”?', 'election-one.svg'],
  ['選挙', 'execution.svg'],
  ['x'.repeat(5000), `${'x'.repeat(100)}.svg`],
])('an export titled %j gets a file name that every system accepts', (title, name) => {
  expect(fileName(title, 'svg')).toBe(name);
});
