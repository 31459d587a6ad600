import { expect, it } from 'vitest';
import type { ChangeOf } from '#domain/change/changes.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { changeWords as wordsWith } from './change-words.ts';

const changeWords = (change: ChangeOf): string =>
  wordsWith(change, 'kata' in change.detail ? publicKatas.titleOf(change.detail.kata) : undefined);

it('a change names its kata, dates and time', () => {
  const dates = { kata: 'raft-election', opens: '2027-02-15T09:00', due: null };
  expect(changeWords({ kind: 'dates-set', detail: dates })).toBe(
    'Set the dates for Raft leader election: opens 2027-02-15 09:00',
  );
  expect(changeWords({ kind: 'extra-time-set', detail: { percent: 25, minutes: 10 } })).toBe(
    'Set extra time: 25% and 10 minutes',
  );
  expect(changeWords({ kind: 'extra-time-set', detail: { percent: 0, minutes: 0 } })).toMatch(/: none$/);
  const granted = { kata: 'logical-clocks', attempt: 'an id', minutes: 1 };
  expect(changeWords({ kind: 'minutes-granted', detail: granted })).toBe(
    'Granted 1 minute for Lamport and vector clocks',
  );
});

it('a change names the chosen incidents and the edited fields', () => {
  const own = 'own-0199c5f2-7b1e-7000-8000-3c9d1e2f4a5b';
  const chosen = { incidents: [own, 'github-2018-10-21'], titles: { [own]: 'Checkout outage' } };
  expect(changeWords({ kind: 'incidents-chosen', detail: chosen })).toBe(
    'Chose the incidents: Checkout outage; GitHub, 21 October 2018',
  );
  expect(changeWords({ kind: 'incidents-chosen', detail: { incidents: [], titles: {} } })).toMatch(/: all$/);
  expect(changeWords({ kind: 'incident-edited', detail: { title: 'Checkout outage', changed: ['url', 'key'] } })).toBe(
    'Edited the incident “Checkout outage”: link, key',
  );
});

it('a change still names a kata that the installation no longer has', () => {
  expect(changeWords({ kind: 'dates-removed', detail: { kata: 'two-phase-commit' } })).toBe(
    'Removed the dates for two-phase-commit',
  );
});

it('an adjustment says from and to, with its reason until that is erased', () => {
  const detail = { kata: 'raft-election', points: { from: 20, to: 7.5 }, due: { from: null, to: '2027-02-12T23:59' } };
  expect(changeWords({ kind: 'grade-adjusted', detail: { ...detail, reason: 'Copied.' } })).toBe(
    'Adjusted Raft leader election (“Copied.”): points from 20 to 7.5, due time from none to 2027-02-12 23:59',
  );
  expect(changeWords({ kind: 'adjustment-undone', detail: { ...detail, due: null } })).toBe(
    'Undid an adjustment to Raft leader election: points from 20 to 7.5',
  );
});

it('a saved assignment lists its changed terms, but no room code', () => {
  const about = { kata: 'raft-election', title: 'Midterm' };
  const terms = [
    { term: 'title', from: 'Exam', to: 'Midterm' },
    { term: 'languages', from: [], to: ['python'] },
    { term: 'supervised', from: false, to: true },
    { term: 'opens', from: null, to: '2027-02-15T09:00' },
    { term: 'roomCode' },
  ];
  expect(
    [true, false].map((isNew) => changeWords({ kind: 'assignment-saved', detail: { ...about, isNew, terms } })),
  ).toEqual([
    'Added “Midterm” (Raft leader election) to the course: Languages Python; Supervised on; Opens 2027-02-15 09:00; Room code set',
    'Changed “Midterm”: Title from “Exam” to “Midterm”; Languages from all to Python; Supervised on; Opens from none to 2027-02-15 09:00; Room code changed',
  ]);
});

it('other dates list only those that are set', () => {
  const detail = { kata: 'raft-election', section: 'B', opens: null, due: '2027-02-15T23:59', closes: null };
  expect(changeWords({ kind: 'window-set', detail })).toBe(
    'Set the other dates of section “B” for Raft leader election: due 2027-02-15 23:59',
  );
});
