import { expect, it } from 'vitest';
import { untilLabel } from './password-link.tsx';

it.each([
  ['2026-11-22T23:10Z', 'today at 23:10'],
  ['2026-11-23T18:40Z', 'tomorrow at 18:40'],
  ['2026-11-25T08:00Z', '25 Nov at 08:00'],
])('a link that expires at %s says “%s”', (at, words) => {
  expect(untilLabel(new Date(at), new Date('2026-11-22T18:40Z'), 'UTC')).toBe(words);
});

it('the expiry counts days by the reader’s clock', () => {
  expect(untilLabel(new Date('2026-11-22T23:10Z'), new Date('2026-11-22T18:40Z'), 'Asia/Tokyo')).toBe('today at 08:10');
});
