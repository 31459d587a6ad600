import { expect, test } from 'vitest';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { graceMs, type End } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { attemptName, grantedText, ordinalWord } from './mode-words.ts';
import { afterNews, hasNewTimelyDraft, isFromMemory, phaseOf, timingOf, type PageAttempt } from './page-attempt.ts';

const attempt: PageAttempt = {
  id: 'one',
  mode: 'from-memory',
  number: 3,
  startedAt: 0,
  deadlineAt: 20 * minuteMs,
  limitSeconds: 1200,
  minutesGranted: [],
  state: { kind: 'open' },
  contentChanged: false,
  hintsOpened: [],
  draft: null,
  serverNow: 0,
};
const ended = (end: End) => ({ kind: 'ended', end, endedAt: 1 }) as const;

test('a page tells a slow save from overtime, and from a draft that it knows', () => {
  const news = (revision: number, savedAt: number) => ({ deadlineAt: 0, draft: { revision, savedAt } }) as AttemptNews;
  expect(hasNewTimelyDraft(news(2, graceMs), news(1, 0))).toBe(true);
  expect(hasNewTimelyDraft(news(2, graceMs + 1), news(1, 0))).toBe(false);
  expect(hasNewTimelyDraft(news(1, 0), news(1, 0))).toBe(false);
});

test('an expired attempt can continue in overtime, but an ended one cannot', () => {
  expect(phaseOf(attempt)).toBe('open');
  expect(phaseOf({ state: { kind: 'expiring' } })).toBe('overtime');
  expect(phaseOf({ state: ended('expired') })).toBe('overtime');
  expect(phaseOf({ state: ended('handed-in') })).toBe('over');
  expect(phaseOf({ state: ended('abandoned') })).toBe('over');
});

test('an attempt from memory stops hiding things when its time is up', () => {
  expect(isFromMemory(attempt)).toBe(true);
  expect(isFromMemory({ ...attempt, state: ended('expired') })).toBe(false);
  expect(isFromMemory({ ...attempt, mode: 'timed' })).toBe(false);
});

test('granted minutes move the deadline and extend the total time', () => {
  const news = {
    state: { kind: 'open' },
    deadlineAt: 30 * minuteMs,
    minutesGranted: [{ minutes: 10, by: 'A. Okonkwo' }],
  } as const;
  const after = afterNews(attempt, { ...news, minutesGranted: [...news.minutesGranted], draft: null, current: 'one' });
  expect(timingOf(after)).toEqual({ deadlineMs: 30 * minuteMs, wholeMs: 30 * minuteMs });
  expect(grantedText(after.minutesGranted)).toBe('10 min added by A. Okonkwo');
  expect(timingOf({ ...attempt, deadlineAt: null })).toBeNull();
});

test('several grants are reported as one', () => {
  const grants = [
    { minutes: 5, by: 'A. Okonkwo' },
    { minutes: 5, by: 'A. Okonkwo' },
    { minutes: 2, by: 'B. Ito' },
  ];
  expect(grantedText(grants)).toBe('12 min added by A. Okonkwo and B. Ito');
  expect(grantedText([])).toBeNull();
});

test('attempts are counted in words', () => {
  expect(attemptName(attempt)).toBe('From memory, third attempt');
  expect([11, 12, 13, 21, 22, 23, 24, 111].map(ordinalWord)).toEqual([
    '11th',
    '12th',
    '13th',
    '21st',
    '22nd',
    '23rd',
    '24th',
    '111th',
  ]);
});

const exam = { ...attempt, exam: { isTrial: false } };

test('an exam has no overtime', () => {
  expect(phaseOf({ ...exam, state: { kind: 'expiring' } })).toBe('over');
  expect(phaseOf({ ...exam, state: ended('expired') })).toBe('over');
});

test('an exam’s whole time follows its close and granted minutes, but leaves out the wait for a reopening', () => {
  const minutesGranted = [{ minutes: 5, by: 'Ada' }];
  expect(timingOf({ ...exam, deadlineAt: 12 * minuteMs })?.wholeMs).toBe(12 * minuteMs);
  expect(timingOf({ ...exam, deadlineAt: 17 * minuteMs, minutesGranted })?.wholeMs).toBe(17 * minuteMs);
  expect(timingOf({ ...exam, deadlineAt: 90 * minuteMs, minutesGranted })?.wholeMs).toBe(25 * minuteMs);
});
