/** Durations as history shows them: exact while they are short, readable when practice went on for days. */
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { clockText } from '../attempt/countdown.ts';

/** "12:31", "99:59", then "3 h 05 min", then "2 d 4 h". Never negative. */
export function spanText(ms: number): string {
  const span = Math.max(0, ms);
  if (span < 100 * minuteMs) return clockText(span);
  const days = Math.floor(span / dayMs);
  const hours = Math.floor((span % dayMs) / hourMs);
  if (days > 0) return `${days} d ${hours} h`;
  return `${hours} h ${String(Math.floor((span % hourMs) / minuteMs)).padStart(2, '0')} min`;
}

/** A pause in words: "4 min", "2 h 10 min", "3 d 1 h". */
export const pauseText = (ms: number): string =>
  ms < hourMs
    ? `${Math.round(ms / minuteMs)} min`
    : ms < 100 * minuteMs
      ? `1 h ${String(Math.floor((ms - hourMs) / minuteMs)).padStart(2, '0')} min`
      : spanText(ms);

/** How much of its limit an attempt used: "58:47 of 60:00", "in practice mode" */
export const usedText = ({ ms, limitMs, mode }: { ms: number; limitMs: number | null; mode: string }): string =>
  limitMs === null || mode === 'practice'
    ? 'in practice mode'
    : `${clockText(Math.min(ms, limitMs))} of ${clockText(limitMs)}`;
