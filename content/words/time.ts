/** Formats a moment of a trace. */
import { hourSeconds, minuteMs } from '#contract/time-units.ts';

/** `durations` are milliseconds too, for traces that span minutes or hours. */
export type TimeUnit = 'ticks' | 'milliseconds' | 'durations';

/** "168.4 ms". */
export const inMilliseconds = (ms: number): string => `${Math.round(ms * 10) / 10} ms`;

/** "168.4 ms", "10.1 s", "2 min 30 s", "24 h 1 min". */
export function duration(at: number): string {
  if (at < 10_000) return inMilliseconds(at);
  if (at < minuteMs) return `${Math.round(at / 100) / 10} s`;
  const seconds = Math.round(at / 1000);
  const hours = Math.floor(seconds / hourSeconds);
  const minutes = Math.floor(seconds / 60) % 60;
  const rest = seconds % 60;
  if (hours > 0) return `${hours} h${minutes > 0 ? ` ${minutes} min` : ''}`;
  return `${minutes} min${rest > 0 ? ` ${rest} s` : ''}`;
}

const formats: Record<TimeUnit, (at: number) => string> = {
  ticks: (at) => `tick ${at}`,
  milliseconds: inMilliseconds,
  durations: duration,
};

export const moment = (at: number, unit: TimeUnit): string => formats[unit](at);
