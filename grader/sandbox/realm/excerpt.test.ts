import { expect, test } from 'vitest';
import { createExcerpt } from './excerpt.ts';

function excerpt(unitsMax: number, lines: Iterable<string>): string {
  const kept = createExcerpt(unitsMax);
  for (const line of lines) kept.write(line);
  return kept.text();
}

test('output within the limit is shown in full', () => {
  expect(excerpt(20, [])).toBe('');
  expect(excerpt(20, ['', 'a', '', 'b'])).toBe('\na\n\nb');
  const exactly = ['12345', '7', '9abcdefghij'];
  expect(excerpt(20, exactly)).toBe(exactly.join('\n'));
});

test('longer output keeps its start and its end, and states the size of the gap', () => {
  const lines = Array.from({ length: 100_000 }, (_, index) => `line ${index}`);
  const all = lines.join('\n');
  expect(excerpt(2_048, lines)).toBe(`${all.slice(0, 1_024)}…\n[1062 KiB omitted]\n…${all.slice(-1_023)}`);
  expect(excerpt(10, ['start', `{${'x'.repeat(5_000)}}`, 'end'])).toBe('start…\n[5 KiB omitted]\n…\nend');
  expect(excerpt(10, [`begin${'x'.repeat(5_000)}end`])).toBe('begin…\n[5 KiB omitted]\n…xend');
});
