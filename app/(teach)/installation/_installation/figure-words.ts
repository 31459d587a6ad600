/** Numbers as the operator's page writes them. */
import { daySeconds, hourSeconds } from '#contract/time-units.ts';

/** 0.4 s, 45 s, 3 min, 5 h, 9 days: the number and its unit. */
export function spanParts(seconds: number): [string, string] {
  if (seconds < 9.95) return [seconds === 0 ? '0' : seconds.toFixed(1), 's'];
  if (seconds < 120) return [String(Math.round(seconds)), 's'];
  if (seconds < 7200) return [String(Math.floor(seconds / 60)), 'min'];
  if (seconds < 172_800) return [String(Math.floor(seconds / hourSeconds)), 'h'];
  return [String(Math.floor(seconds / daySeconds)), 'days'];
}

export const spanWords = (seconds: number): string => spanParts(seconds).join('\u00a0');

export const percent = (share: number): string => `${Math.round(share * 100)}%`;
