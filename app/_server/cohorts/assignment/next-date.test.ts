import { describe, expect, it } from 'vitest';
import { isOwed } from '#content/standing/next-best-step.ts';
import { requirementsOf } from '#content/standing/standard.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import { inOrderOfDates, pickNextDate, type DatedWork, type NextDate } from './next-date.ts';

type CohortDates = Pick<DatedWork, 'opens' | 'due'>;

const at = (atMs: number | null, cohort = 'Spring'): DateAt | null =>
  atMs === null ? null : { atMs, wall: '', zone: 'UTC', cohort };
const dates = (opens: number | null, due: number | null, cohort?: string) => ({
  opens: at(opens, cohort),
  due: at(due, cohort),
});
const owing = (now: number, one: CohortDates): DatedWork => ({
  ...one,
  closes: null,
  phase: 'open',
  owed: true,
  lateness: one.due !== null && one.due.atMs <= now ? 'overdue' : 'not-late',
});
const told = (now: number, ...all: (CohortDates & Partial<DatedWork>)[]) => {
  const next = pickNextDate(
    all.map((one) => ({ ...owing(now, one), ...one })),
    null,
    now,
  );
  return next && `${next.kind} ${next.atMs} ${next.cohort}`;
};

describe('a kata’s next date', () => {
  it('a learner sees when a kata opens, then when it is due, then that it is late', () => {
    const spring = dates(10, 20);
    const answers = [9, 10, 19, 20].map((now) => told(now, spring));
    expect(answers).toEqual(['opens 10 Spring', 'due 20 Spring', 'due 20 Spring', 'late 20 Spring']);
  });

  it('a learner sees the due date before the kata opens', () => {
    expect([5, 15].map((now) => pickNextDate([owing(now, dates(10, 20))], null, now)?.due?.atMs)).toEqual([
      20,
      undefined,
    ]);
  });

  it('a learner sees no date if none is ahead', () => {
    expect(told(5, dates(1, null))).toBeNull();
    expect(told(5)).toBeNull();
  });

  it('a learner in two cohorts sees the earlier date, and either cohort opens the kata', () => {
    const spring = dates(10, 40);
    const evening = dates(20, 30, 'Evening');
    const answers = [5, 15, 35].map((now) => told(now, spring, evening));
    expect(answers).toEqual(['opens 10 Spring', 'due 30 Evening', 'late 30 Evening']);
  });

  it('a learner sees one cohort’s coming due date rather than their lateness in another', () => {
    const done = { ...dates(null, 10), owed: false, lateness: 'late' } as const;
    const excused = { ...dates(null, 5, 'Evening'), lateness: 'excused' } as const;
    expect(told(20, done, dates(null, 30, 'Evening'))).toBe('due 30 Evening');
    expect(told(20, done, excused)).toBe('submitted-late 10 Spring');
    expect(told(20, excused)).toBe('excused 5 Evening');
  });
});

it('a learner owes work for a half-met requirement, but not for a met one', () => {
  const once = [submission(attempt('logical-clocks', 'timed')), submission(attempt('raft-election', 'timed'))];
  expect(requirementsOf(once).map(isOwed)).toEqual([true, false, true, true, true]);
});

it('the kata that is due first comes first, and unopened katas come last', () => {
  const date = (kind: NextDate['kind'], atMs: number): NextDate => ({
    kind,
    due: null,
    closes: null,
    ...at(atMs)!,
  });
  const ordered = inOrderOfDates(requirementsOf([]), {
    'logical-clocks': date('opens', 5),
    'outage-postmortem': date('due', 9),
    'idempotent-payments': date('late', 1),
  });
  expect(ordered.map(({ requirement }) => requirement.number)).toEqual([3, 4, 2, 5, 1]);
});
