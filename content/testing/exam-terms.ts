/** An exam of 30 minutes for 40 points, whose window is open from minute 0 to minute 60. */
import { minuteMs } from '#contract/time-units.ts';
import { usualTerms, type SetKata } from '../course/course.ts';
import type { DatedCourse } from '../course/due.ts';
import type { ExamWindow, Sitting } from '../course/enrolment.ts';

export const kata = 'payments-on-redis';

/** In ms since 1970. */
export const minute = (count: number): number => Date.UTC(2026, 2, 1, 10) + count * minuteMs;

export const windowOf = (opens: number, closes: number, sitting = 1): ExamWindow => ({
  kata,
  opensMs: minute(opens),
  closesMs: minute(closes),
  sitting,
});

export function examCourse(over: Partial<SetKata> = {}): DatedCourse {
  const set: SetKata = { ...usualTerms, kata, points: 40, exam: { minutes: 30, mode: 'timed', hints: false }, ...over };
  return {
    katas: [set],
    languages: null,
    incidents: null,
    datesOnly: false,
    zone: 'UTC',
    duesMs: new Map([[set.kata, minute(60)]]),
    windows: [{ ...windowOf(0, 60), kata: set.kata }],
  };
}

/** It used all of its time. The first began at minute 0, the second at minute 100, and so on. */
export function sat(number = 1, over: Partial<Sitting> = {}): Sitting {
  const start = (number - 1) * 100;
  const endMs = minute(start + 30);
  return {
    kata,
    number,
    attempt: `sitting-${number}`,
    startedMs: minute(start),
    deadlineMs: endMs,
    endedMs: endMs,
    ...over,
  };
}
