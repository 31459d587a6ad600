import { expect, test } from 'vitest';
import { minute, sat, someExam, windowOf } from '../testing/exam-terms.ts';
import { member } from '../testing/grade-in.ts';
import type { Enrolment } from './enrolment.ts';
import { examDeadlineMs } from './exam-deadline.ts';
import { examOf, knowsKata } from './exam.ts';

const examAt = (ms: number, learner: Partial<Enrolment> = {}) => examOf(someExam(), { ...member, ...learner }, ms);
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
  expect(statesAt(moments, { windows: [{ ...section, assignment: 'raft-election' }] })).toEqual([
    'due',
    'missed',
    'missed',
  ]);
});

test('an exam ignores a window that lacks a date', () => {
  expect(statesAt([minute(10)], { windows: [{ ...windowOf(100, 160), closesMs: null }] })).toEqual(['due']);
});

test('a learner knows an exam’s kata once it is named, or they have started that very exam', () => {
  const sitter = { ...member, sittings: [sat()] };
  expect(knowsKata(someExam(), { assignments: [] }, member, minute(10))).toBe(false);
  expect(knowsKata(someExam({ examNamed: true }), { assignments: [] }, member, 0)).toBe(true);
  expect(knowsKata(someExam(), { assignments: [] }, sitter, minute(10))).toBe(true);
  expect(knowsKata(someExam({ id: 'payments-on-redis--2' }), { assignments: [] }, sitter, minute(10))).toBe(false);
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
