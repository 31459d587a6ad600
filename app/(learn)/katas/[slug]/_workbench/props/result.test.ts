import { expect, test } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { marksReachedBy } from '#content/standing/family-marks.ts';
import { requirementsOf } from '#content/standing/standard.ts';
import { argument, attempt, submission } from '#content/testing/work-items.ts';
import type { End } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { argumentSentence, endSentence, passedSentence, personalBestMs, reachedSentence } from './result.ts';

const start = new Date('2026-11-23T18:00:00Z');
const at = (minutes: number) => new Date(start.getTime() + minutes * minuteMs);
const row = (id: string, changes: Partial<AttemptRow> = {}): AttemptRow => ({
  id,
  kata: 'logical-clocks',
  incident: null,
  mode: 'timed',
  number: 1,
  startedAt: start,
  deadlineAt: at(20),
  state: { kind: 'open' },
  language: 'typescript',
  hintsOpened: 0,
  submissions: 1,
  draftSubmitted: false,
  argument: null,
  outcome: 'passed',
  passed: { submission: 's', at: at(12), usedMs: 12 * minuteMs, inTime: true, part: null },
  ...changes,
});
const passedAfter = (minutes: number, inTime = true) => ({
  passed: { submission: 's', at: at(minutes), usedMs: minutes * minuteMs, inTime, part: null },
});

test('a pass in time says how long it took, and how that compares', () => {
  expect(passedSentence(row('a'), [row('a')])).toBe('Passed in 12:00 of 20:00. No hints used.');
  const quicker = row('b', { ...passedAfter(9), hintsOpened: 1 });
  expect(passedSentence(quicker, [quicker, row('a')])).toBe(
    'Passed in 9:00 of 20:00. New best time. Your previous best was 12:00. 1 hint used.',
  );
  expect(passedSentence(row('a'), [row('a'), quicker])).toContain('Your best is 9:00.');
});

test('a partial pass sets no best time and is not compared with one', () => {
  const part = row('b', { mode: 'from-memory', passed: { ...passedAfter(3).passed, part: 'process' } });
  expect(personalBestMs([part, row('a')])).toBe(12 * minuteMs);
  expect(passedSentence(part, [part, row('a')])).toBe('Passed in 3:00 of 20:00.');
});

test('a pass in overtime or in practice says so', () => {
  expect(passedSentence(row('a', passedAfter(23, false)), [])).toMatch(/^Passed in overtime, 3:00 after the deadline/);
  expect(passedSentence(row('a', { mode: 'practice', deadlineAt: null }), [])).toMatch(/^Passed in practice/);
  expect(passedSentence(row('a', { passed: null }), [])).toBeNull();
});

test('a given-up attempt claims no pass, but practice that was merely ended keeps its own', () => {
  const state = { kind: 'ended', end: 'abandoned', endedAt: at(15) } as const;
  expect(passedSentence(row('a', { state }), [])).toBe(
    'Your code passed before that. Submit it again to solve the kata.',
  );
  expect(personalBestMs([row('a', { state })])).toBeNull();
  const practice = row('a', { state, mode: 'practice', deadlineAt: null });
  expect(`${endSentence(practice)} ${passedSentence(practice, [])}`).toMatch(
    /^You ended the attempt.*Passed in practice/,
  );
});

test('a pass names the steps that it reached, and a requirement that it met', () => {
  const said = (kata: string, mode: 'timed' | 'practice') => {
    const pass = submission(attempt(kata, mode));
    const steps = marksReachedBy(pass.attempt.id, [pass], findKata(kata)!, catalogue);
    return reachedSentence(steps, requirementsOf([pass]), pass.attempt.id);
  };
  expect(said('raft-election', 'timed')).toBe(
    'You solved it in time. The completion standard’s second requirement is met.',
  );
  expect(said('logical-clocks', 'timed')).toBe('You solved it in time.');
  expect(said('raft-election', 'practice')).toBe('You solved it.');
  expect(reachedSentence(['from-memory', 'another-way'], [], 'a')).toBe('You solved it from memory and another way.');
  expect(reachedSentence([], [], 'a')).toBeNull();
});

test('a payments pass without a finished argument tells the learner to repeat the kata', () => {
  const timed = attempt('idempotent-payments', 'timed');
  const said = (...more: ReturnType<typeof argument>[]) =>
    argumentSentence(requirementsOf([submission(timed), ...more]), timed.id);
  expect(said()).toMatch(/^Your code passed, but .*Pass it again/);
  expect(said(argument(timed, { words: 10 }))).toBe(said());
  expect(said(argument(timed))).toBeNull();
});

test('neither practice nor overtime makes a personal best', () => {
  const rows = [
    row('a', { mode: 'practice', ...passedAfter(1) }),
    row('b', passedAfter(21, false)),
    row('c', passedAfter(15)),
  ];
  expect(personalBestMs(rows)).toBe(15 * minuteMs);
  expect(personalBestMs([])).toBeNull();
});

test('an ended attempt says what happened to its work', () => {
  const ended = (end: End, submissions: number, draftSubmitted = false) =>
    endSentence(row('a', { state: { kind: 'ended', end, endedAt: at(20) }, submissions, draftSubmitted }));
  expect(ended('expired', 1, true)).toBe('Time ran out, and your code was submitted; 1 submission judged.');
  // Submitted manually and unchanged since, or submitted in overtime.
  expect(ended('expired', 1)).toBe('Time ran out; 1 submission judged.');
  expect(ended('expired', 0)).toBe('Time ran out, and nothing was submitted.');
  expect(ended('handed-in', 0)).toBe('Ended without a submission.');
  expect(ended('handed-in', 2)).toBe('You ended the attempt; 2 submissions judged.');
  expect(ended('abandoned', 0)).toContain('Your code is in your history.');
});

test('an attempt is described as ended even if the page’s data is stale', () => {
  expect(endSentence(row('a'))).toBe('The attempt has just ended.');
});

test('an argument submitted without code still counts as submitted work', () => {
  const ended = (changes: Partial<AttemptRow> & { end: 'handed-in' | 'expired' }) =>
    endSentence(row('a', { submissions: 0, ...changes, state: { kind: 'ended', end: changes.end, endedAt: at(20) } }));
  expect(ended({ end: 'expired', argument: 'complete' })).toBe(
    'Time ran out, and your argument was submitted without code.',
  );
  expect(ended({ end: 'expired', argument: 'unfinished' })).toBe(
    'Time ran out, and your argument was submitted without code. The argument was unfinished, and is saved as it stood.',
  );
  expect(ended({ end: 'handed-in', argument: 'complete' })).toBe('Your argument was submitted without code.');
  // Judged before, or in overtime.
  expect(ended({ end: 'expired', argument: 'complete', submissions: 1 })).toBe(
    'Time ran out, and your argument was submitted; 1 submission judged.',
  );
  expect(ended({ end: 'expired', argument: 'unfinished', submissions: 1, draftSubmitted: true })).toBe(
    'Time ran out, and your code was submitted; 1 submission judged. The argument was unfinished, and is saved as it stood.',
  );
});
