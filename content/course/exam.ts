/** Where one learner stands with one cohort's exam. Pure. */
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Course, Exam } from './course.ts';
import type { Enrolment, ExamWindow, Sitting } from './enrolment.ts';

export type ExamState =
  /** `number` is that of the sitting to come. While it is `due`, the learner may start it. */
  | { kind: 'upcoming' | 'due'; number: number }
  /** The latest sitting. It runs until its row says otherwise, so minutes can be granted at the last moment. */
  | { kind: 'running' | 'sat'; sitting: Sitting }
  /** The window has closed, and they never sat it. */
  | { kind: 'missed' };

export interface OwnExam extends Exam {
  kata: string;
  /** What this cohort's extra time adds, both to the duration and to the close. */
  extraMinutes: number;
  opensMs: number;
  /** With the extra time. */
  closesMs: number;
  state: ExamState;
}

/** Null unless the course sets the kata as an exam. */
export function examOf(
  kata: string,
  course: Course & { windows: readonly ExamWindow[] },
  learner: Enrolment,
  nowMs: number,
): OwnExam | null {
  const isOfKata = (one: { kata: string }): boolean => one.kata === kata;
  const exam = course.katas.find(isOfKata)?.exam;
  const window = exam && (learner.windows.find(isOfKata) ?? course.windows.find(isOfKata));
  if (!exam || !window) return null;
  const extraMinutes = extraMinutesOf(learner.extra, exam.minutes);
  const { opensMs } = window;
  const closesMs = window.closesMs + extraMinutes * minuteMs;
  const sitting = learner.sittings.findLast(isOfKata);
  const number = (sitting?.number ?? 0) + 1;

  const stateNow = (): ExamState => {
    if (sitting?.endedMs === null) return { kind: 'running', sitting };
    if (number <= window.sitting && nowMs < closesMs) return { kind: nowMs < opensMs ? 'upcoming' : 'due', number };
    return sitting ? { kind: 'sat', sitting } : { kind: 'missed' };
  };
  return { ...exam, kata, extraMinutes, opensMs, closesMs, state: stateNow() };
}

/** When an attempt that starts at `startMs` ends: after its duration, or at the close if that comes first. */
export const examDeadlineMs = (exam: Pick<OwnExam, 'minutes' | 'extraMinutes' | 'closesMs'>, startMs: number): number =>
  Math.min(startMs + (exam.minutes + exam.extraMinutes) * minuteMs, exam.closesMs);
