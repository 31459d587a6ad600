/** When something happened, in the trace's own unit. */
import type { Kata } from './kata.ts';

/** "168.4 ms", "10.1 s", "2 min 30 s", "24 h 1 min"; in kata 1 and in generic traces, "tick 4". */
export function moment(at: number, kata: Kata): string {
  if (kata === 'clocks' || kata === 'generic') return `tick ${at}`;
  if (kata === 'election' || at < 10_000) return `${Math.round(at * 10) / 10} ms`;
  if (at < 60_000) return `${Math.round(at / 100) / 10} s`;
  const seconds = Math.round(at / 1000);
  const [hours, minutes, rest] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  if (hours > 0) return `${hours} h${minutes > 0 ? ` ${minutes} min` : ''}`;
  return `${minutes} min${rest > 0 ? ` ${rest} s` : ''}`;
}
