/** The time that an exam's start page states. Pure. */
import { examDeadlineMs } from '#content/course/exam-deadline.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';

/** The time for a start at `nowMs`. It rounds down, so that it never promises too much. */
export function timeWords(
  { minutes, extraMinutes, closes }: Pick<ExamOffer, 'minutes' | 'extraMinutes' | 'closes'>,
  nowMs: number,
): { time: string; why: string; isCut: boolean } {
  const deadlineMs = examDeadlineMs({ minutes, extraMinutes, closesMs: closes?.atMs ?? Infinity }, nowMs);
  const left = Math.floor((deadlineMs - nowMs) / minuteMs);
  const full = minutes + extraMinutes;
  const isCut = left < full;
  const cut = isCut
    ? `The full ${counted(full, 'minute')} would run past the close.`
    : 'The clock runs from your start.';
  const extra = extraMinutes > 0 ? ` This includes your ${counted(extraMinutes, 'extra minute')}.` : '';
  return { time: left < 1 ? 'Under a minute' : counted(left, 'minute'), why: cut + extra, isCut };
}
