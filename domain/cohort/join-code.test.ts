import { expect, it } from 'vitest';
import { newJoinCode, readJoinCode, showJoinCode } from './join-code.ts';

it('a join code works as shown and as people type it', () => {
  const code = newJoinCode();
  expect(readJoinCode(code)).toBe(code);
  expect(readJoinCode(` ${showJoinCode(code).toLowerCase()} `)).toBe(code);
  expect(readJoinCode('oil0-1234')).toBe('01101234');
});

it.each([
  ...[...'‐‑‒–—−－ー_ .'].map((dash) => `7K3Q${dash}9XWZ`),
  '7K3Q – 9XWZ',
  '7K3Q-9XWŻ',
  '٧K٣Q-٩XWZ',
  '7K3Q-9XWZ.',
  '“7K3Q-9XWZ”,',
  '**7k3q9xwz**',
  '７Ｋ３Ｑ－９ＸＷＺ',
  '\u200E7K\u200B3Q-9XWZ\u202C',
  '7K3Q%E2%80%939XWZ',
  'Code: 7K3Q-9XWZ',
  'Code: 7K3Q 9XWZ',
  'Code - 7K3Q-9XWZ',
  'Your code is 7K3Q – 9XWZ.',
  'Fall-2026: 7K3Q-9XWZ',
  'Full-time students use 7K3Q-9XWZ, please.',
  '/join/7K3Q9XWZ',
  'dojo.example/join/7K3Q–9XWZ.',
  '<https://cs50-2026.example:3000/join/7K3Q-9XWZ/?from=2026-fall#top>',
  'https://dojo.example/sign-in?to=%2Fjoin%2F7K3Q-9XWZ',
  `https://filter.example/?url=https%3A%2F%2Fdojo.example%2Fjoin%2F7K3Q-9XWZ&data=${'a'.repeat(300)}`,
])('the site finds the join code in %j', (typed) => {
  expect(readJoinCode(typed)).toBe('7K3Q9XWZ');
});

it('the site finds a personal code in its link, and never mistakes it for a join code', () => {
  const link = 'https://dojo.example/invited/7K3Q–9XWZ–AB12.';
  expect(readJoinCode(link, 12)).toBe('7K3Q9XWZAB12');
  expect(readJoinCode(link)).toBeNull();
  expect(readJoinCode('ABCD 7K3Q 9XWZ', 12)).toBe('ABCD7K3Q9XWZ');
});

it.each(['', '%', '/join/', '1234567', '123456789', '1234-567U', 'ж2345678', '1'.repeat(101)])(
  'the site does not mistake %j for a code',
  (typed) => {
    expect(readJoinCode(typed)).toBeNull();
  },
);
