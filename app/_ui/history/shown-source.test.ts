import { expect, test } from 'vitest';
import { shownSource } from './shown-source.ts';

test('a source that fits is shown whole', () => {
  expect(shownSource('a\nb', 3)).toEqual({ text: 'a\nb', leftOut: 0 });
});

test('a long source is cut at the end of a line', () => {
  expect(shownSource(`${'x'.repeat(95)}\n${'y'.repeat(95)}`, 100)).toEqual({
    text: `${'x'.repeat(95)}\n`,
    leftOut: 95,
  });
});

test('a single long line is cut between characters', () => {
  expect(shownSource('!'.repeat(1000), 100)).toEqual({ text: '!'.repeat(100), leftOut: 900 });
  const { text, leftOut } = shownSource('😀'.repeat(100), 99);
  expect(text).toBe('😀'.repeat(49));
  expect(leftOut).toBe(102);
});
