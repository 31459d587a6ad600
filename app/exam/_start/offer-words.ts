/** The time and the rules that an exam's start page states. Pure. */
import { examDeadlineMs } from '#content/course/exam.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { memoryTask } from '#ui/attempt/mode-words.ts';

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

/** Backticks in a `text` mark code. */
export function rulesOf(
  kata: Kata | null,
  { mode, hints }: Pick<ExamOffer, 'mode' | 'hints'>,
): { lead: string; text: string }[] {
  const given =
    mode === 'from-memory'
      ? {
          lead: 'From memory.',
          text: `You get the contract’s types, but no task or hints. ${memoryTask(kata ?? {})}`.trim(),
        }
      : { lead: hints ? 'Hints are on.' : 'No hints.', text: 'You get the task, the contract and a fresh file.' };
  return [
    {
      lead: 'One attempt.',
      text: 'You can’t pause or restart it. Submit as often as you like: your best verdict earns the points. Your last saved version is submitted when time is up.',
    },
    {
      lead: 'One browser.',
      text: 'Your work is saved as you type, and survives a reload. Another browser needs an instructor to admit it.',
    },
    { lead: 'Everything else closes.', text: 'Your earlier work and the rest of the site return afterwards.' },
    given,
    { lead: 'No pasting from outside.', text: 'You can paste only text that you copied within the attempt.' },
  ];
}
