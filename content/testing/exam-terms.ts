/** An exam of 30 minutes for 40 points, whose window is open from minute 0 to minute 60. */
import { minuteMs } from '#contract/time-units.ts';
import type { Assignment } from '../course/course.ts';
import type { OtherWindow, Sitting } from '../course/enrolment.ts';
import { someAssignment } from './grade-in.ts';

export const kata = 'payments-on-redis';

/** In ms since 1970. */
export const minute = (count: number): number => Date.UTC(2026, 2, 1, 10) + count * minuteMs;

export const windowOf = (opens: number, closes: number, sitting = 1): OtherWindow => ({
  assignment: kata,
  opensMs: minute(opens),
  dueMs: null,
  closesMs: minute(closes),
  isPersonal: true,
  sitting,
});

export const someExam = (over: Partial<Assignment> = {}): Assignment =>
  someAssignment(over.kata ?? kata, {
    points: 40,
    supervised: true,
    examMinutes: 30,
    opensMs: minute(0),
    closesMs: minute(60),
    ...over,
  });

/** It used all of its time. The first began at minute 0, the second at minute 100, and so on. */
export function sat(number = 1, over: Partial<Sitting> = {}): Sitting {
  const start = (number - 1) * 100;
  const endMs = minute(start + 30);
  return {
    assignment: kata,
    number,
    attempt: `sitting-${number}`,
    kata,
    startedMs: minute(start),
    deadlineMs: endMs,
    endedMs: endMs,
    ...over,
  };
}
