import { expect, test } from 'vitest';
import { examCourse, kata, minute, sat, windowOf } from '../testing/exam-terms.ts';
import { member } from '../testing/grade-in.ts';
import type { Enrolment } from './enrolment.ts';
import { examDeadlineMs, examOf } from './exam.ts';

const examAt = (ms: number, learner: Partial<Enrolment> = {}) =>
  examOf(kata, examCourse(), { ...member, ...learner }, ms)!;
const statesAt = (moments: number[], learner?: Partial<Enrolment>) =>
  moments.map((ms) => examAt(ms, learner).state.kind);
const extra = { percent: 50, minutes: 0 };

test('a window includes its first millisecond, but not its closing minute', () => {
  expect(statesAt([minute(0) - 1, minute(0), minute(60) - 1, minute(60)])).toEqual([
    'upcoming',
    'due',
    'due',
    'missed',
  ]);
});

test('a learner’s own window replaces their section’s, which replaces the usual one', () => {
  const section = windowOf(100, 160);
  const moments = [10, 110, 210].map(minute);
  expect(statesAt(moments, { windows: [section] })).toEqual(['upcoming', 'due', 'missed']);
  expect(statesAt(moments, { windows: [windowOf(200, 260), section] })).toEqual(['upcoming', 'upcoming', 'due']);
  expect(statesAt(moments, { windows: [{ ...section, kata: 'raft-election' }] })).toEqual(['due', 'missed', 'missed']);
});

test('a window that was left behind makes no ordinary kata an exam', () => {
  expect(examOf(kata, examCourse({ exam: undefined }), { ...member, windows: [windowOf(0, 60)] }, 0)).toBeNull();
});

test('an attempt ends after its duration or at the close, and extra time moves both', () => {
  const endsOf = (learner = {}) => [10, 50].map((start) => examDeadlineMs(examAt(0, learner), minute(start)));
  expect(endsOf()).toEqual([minute(40), minute(60)]);
  expect(endsOf({ extra })).toEqual([minute(55), minute(75)]);
  expect(statesAt([minute(75) - 1, minute(75)], { extra })).toEqual(['due', 'missed']);
});

test('a sitting runs until its row has ended', () => {
  expect(statesAt([minute(500)], { sittings: [sat(1, { endedMs: null })] })).toEqual(['running']);
});

test('only a resit’s window allows another sitting, and just one', () => {
  const windows = [windowOf(100, 160, 2)];
  const sittings = [sat()];
  expect(statesAt([minute(110)], { sittings, windows: [windowOf(100, 160)] })).toEqual(['sat']);
  expect(statesAt([40, 110, 160].map(minute), { sittings, windows })).toEqual(['upcoming', 'due', 'sat']);
  expect(examAt(minute(110), { sittings, windows }).state).toEqual({ kind: 'due', number: 2 });
  expect(examAt(minute(140), { sittings: [sat(), sat(2)], windows }).state).toEqual({ kind: 'sat', sitting: sat(2) });
});
