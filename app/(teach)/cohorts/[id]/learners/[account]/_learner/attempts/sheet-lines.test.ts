import { describe, expect, it } from 'vitest';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { SheetAttempt, SheetSubmission } from '#server/summaries/learner/sheet.ts';
import { lineOf } from './sheet-lines.ts';

const startedAt = new Date('2026-03-01T10:00:00Z');
const after = (minutes: number): Date => new Date(startedAt.getTime() + minutes * 60_000);

const attempt = (over: Partial<SheetAttempt> = {}): SheetAttempt => ({
  id: 'a',
  kata: 'raft-election',
  incident: null,
  mode: 'timed',
  number: 3,
  startedAt,
  deadlineAt: after(70),
  endedAt: after(50),
  end: 'handed-in',
  submissions: [],
  writings: [],
  granted: [],
  hints: [],
  savedAt: null,
  ...over,
});
const submission = (minutes: number, outcome: SheetSubmission['outcome'], rules: string[] = []): SheetSubmission => ({
  kind: 'submission',
  id: `${minutes}`,
  kata: 'raft-election',
  attempt: attempt(),
  at: after(minutes),
  usedMs: minutes * 60_000,
  language: 'typescript',
  outcome,
  rules,
  pastedPercent: 97,
  part: null,
  headline: rules[0] ? `Title of \`${rules[0]}\`` : null,
  suite: '',
  traceHash: '',
  bonus: [],
});
const line = (over: Partial<SheetAttempt>) => lineOf(attempt(over), after(60), publicKatas);

describe('an attempt', () => {
  it('a passed attempt shows the time to its first pass, and whether that was pasted', () => {
    const passed = line({
      submissions: [submission(10, 'failed', ['a']), submission(22, 'passed'), submission(40, 'passed')],
    });
    expect(passed).toMatchObject({ usedMs: 22 * 60_000, lengthMs: 50 * 60_000, passedPercent: 97 });
    expect(passed.outcome).toEqual({ kind: 'attempt', outcome: 'passed' });
  });

  it('a lesson counts its steps, and marks only one that was tried as failed', () => {
    const steps = { passed: 2, of: 12 };
    const tried = { ...submission(4, 'failed', ['a']), steps };
    const gained = { ...submission(2, 'failed'), steps, unfinished: 'right-so-far' as const };
    const { marks, outcome } = line({ mode: 'practice', submissions: [gained, tried, submission(5, 'rejected')] });
    expect(outcome).toEqual({ kind: 'steps', steps });
    expect(marks.map(({ kind }) => kind)).toEqual(['undecided', 'failed', 'failed']);
    expect(marks[0]!.name).toMatch(/: 2 of 12 steps passed$/);
  });

  it('an attempt that passed only a part names the part', () => {
    const submissions = [{ ...submission(2, 'passed'), part: 'process' }];
    const { about, marks, outcome } = line({ mode: 'from-memory', submissions });
    expect(about).toMatch(/from memory, the clock rules only$/);
    expect(outcome).toEqual({ kind: 'attempt', outcome: 'part-passed' });
    expect(marks[0]!.name).toMatch(/: passed, the clock rules only/);
  });

  it('a failed attempt names the stage that its last submission reached', () => {
    const submissions = [{ ...submission(10, 'failed', ['a', 'b']), stage: 'Restarts' }];
    expect(line({ submissions }).outcome).toEqual({ kind: 'stage', title: 'Restarts', broken: true });
  });

  it('a failed attempt without stages says how many rules its last submission broke', () => {
    expect(
      line({ submissions: [submission(10, 'failed', ['a']), submission(20, 'failed', ['a', 'b'])] }).outcome,
    ).toEqual({ kind: 'rules', count: 2 });
  });

  it('an open attempt shows its time so far, out of all the time granted', () => {
    expect(line({ endedAt: null, end: null })).toMatchObject({ open: true, usedMs: 60 * 60_000, limitMs: 70 * 60_000 });
  });

  it('a practice attempt lasts as long as the learner worked on it', () => {
    const practice = { mode: 'practice', deadlineAt: null, endedAt: after(5000) } as const;
    expect(line({ ...practice, submissions: [submission(8, 'failed', ['a'])] })).toMatchObject({
      lengthMs: 8 * 60_000,
      limitMs: null,
      about: 'attempt 3, practice',
    });
  });
});

it('a submission with a right first stage and nothing else is no failure', () => {
  const { marks, outcome } = line({
    submissions: [{ ...submission(5, 'crashed'), unfinished: 'right-so-far', stage: 'simulate' }],
  });
  expect(marks).toMatchObject([{ kind: 'undecided', name: 'Submission 1, after 5:00: right so far, at “simulate”' }]);
  expect(outcome).toEqual({ kind: 'stage', title: 'simulate', broken: false });
});

it('an attempt that submitted only the starter is unfinished', () => {
  const { outcome } = line({ submissions: [{ ...submission(5, 'crashed'), unfinished: 'not-started' }] });
  expect(outcome).toEqual({ kind: 'attempt', outcome: 'unfinished' });
});

it('each submission shows its number, minute and outcome', () => {
  const { marks } = line({
    submissions: [
      submission(9, 'failed', ['one-vote-per-term', 'b']),
      submission(12, 'crashed'),
      submission(20, 'passed'),
    ],
  });
  expect(marks.map(({ name }) => name)).toEqual([
    'Submission 1, after 9:00: Title of one-vote-per-term',
    'Submission 2, after 12:00: runtime error',
    'Submission 3, after 20:00: passed, pasted',
  ]);
  expect(marks.map(({ kind }) => kind)).toEqual(['failed', 'failed', 'passed']);
});
