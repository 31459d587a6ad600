import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { grantNews } from './mode-words.ts';
import type { PageAttempt } from './page-attempt.ts';
import { Timer } from './timer.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

const attempt: PageAttempt = {
  id: 'a',
  mode: 'timed',
  number: 1,
  startedAt: 0,
  deadlineAt: 1_200_000,
  limitSeconds: 1200,
  minutesGranted: [],
  state: { kind: 'open' },
  contentChanged: false,
  hintsOpened: [],
  draft: null,
  serverNow: 300_000,
};
const wordsOf = (over: Partial<PageAttempt>, drafted = true): string =>
  read(<Timer attempt={{ ...attempt, ...over }} clock={null} drafted={drafted} />).text;

it('the timer adds up the granted minutes, and names each instructor once', () => {
  const minutesGranted = [
    { minutes: 2, by: 'Ada' },
    { minutes: 3, by: 'Ada' },
  ];
  expect(wordsOf({})).toMatch(/^15:00 ?left of 20:00$/);
  expect(wordsOf({ minutesGranted, deadlineAt: 1_500_000 })).toMatch(/^5 min added by Ada ?20:00 ?left of 25:00$/);
});

it('the timer says that the last draft was submitted only once it was', () => {
  const serverNow = 1_260_000;
  const state = { kind: 'ended', end: 'expired', endedAt: 1_200_000 } as const;
  expect(wordsOf({ serverNow })).toMatch(/submitting saved work$/);
  expect(wordsOf({ serverNow, state })).toMatch(/overtime, saved work submitted$/);
  expect(wordsOf({ serverNow, state }, false)).toMatch(/overtime$/);
});

it('the timer announces a second, equal grant in other words than the first', () => {
  expect(grantNews(0, 10)).toBe('10 minutes added to your time.');
  expect(grantNews(10, 20)).toBe('10 minutes added to your time, 20 in all.');
});
