/** Pure, and shared with the browser. */
import { minuteMs } from '#contract/time-units.ts';

interface ExamTime {
  minutes: number;
  extraMinutes: number;
  closesMs: number;
}

/** When an attempt that starts at `startMs` ends: after its duration, or at the close if that comes first. */
export const examDeadlineMs = (exam: ExamTime, startMs: number): number =>
  Math.min(startMs + (exam.minutes + exam.extraMinutes) * minuteMs, exam.closesMs);
