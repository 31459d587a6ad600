import { expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { lockedUntil, mayOpenAttempt } from '#domain/work/access/kata-locks.ts';
import type { OwnCourse } from '#domain/work/access/own-courses.ts';
import { someCourse } from './testing/some-course.ts';

const raft = 'raft-election';
const terms = { opens: '2027-02-15T09:00', locked: true };
const locking = someCourse({ [raft]: terms });
const opensMs = Date.parse('2027-02-15T09:00Z');
const earlyMs = Date.parse('2027-02-01T09:00Z');
const until = (...courses: OwnCourse[]) => lockedUntil(courses, raft, earlyMs)?.wall ?? null;

test('a lock holds until the moment that its kata opens, and for that kata alone', () => {
  expect(lockedUntil([locking], raft, opensMs - 1)?.atMs).toBe(opensMs);
  expect(lockedUntil([locking], raft, opensMs)).toBeNull();
  expect(lockedUntil([locking], 'election-on-etcd', earlyMs)).toBeNull();
});

test('an opening date alone locks nothing, and neither does the lock of a kata that is not set', () => {
  expect(until(someCourse({ [raft]: { ...terms, locked: false } }))).toBeNull();
  expect(until(someCourse({ [raft]: { ...terms, isSet: false } }))).toBeNull();
  expect(until()).toBeNull();
});

test('another cohort lifts a lock once it has opened the kata, but not if it leaves the kata out', () => {
  expect(until(locking, someCourse())).toBeNull();
  expect(until(locking, someCourse({ [raft]: { opens: '2027-01-01T09:00', locked: true } }))).toBeNull();
  expect(until(locking, someCourse({ [raft]: { opens: '2027-02-08T09:00' } }))).toBe('2027-02-08T09:00');
  expect(until(locking, someCourse({ [raft]: { isSet: false } }))).toBe(terms.opens);
});

test('an exam lifts the lock of another cohort, but not that of its own', () => {
  const exam = { title: 'Quiz', opens: '2027-01-10T09:00', due: '2027-01-10T10:00', examMinutes: 30, examNamed: true };
  expect(until(someCourse({ [raft]: terms, [`${raft}--2`]: exam }))).toBe(terms.opens);
  expect(until(locking, someCourse({ [raft]: exam }))).toBeNull();
});

test('a lock’s refusal says when the kata opens, and in which time zone', () => {
  const course = someCourse({ [raft]: terms }, { timeZone: 'America/New_York' });
  expect(mayOpenAttempt([course], findKata(raft)!, earlyMs)).toEqual({
    kind: 'denied',
    message: 'Your cohort has locked “Raft leader election” until Mon 15 Feb, 09:00 in New York.',
  });
});
