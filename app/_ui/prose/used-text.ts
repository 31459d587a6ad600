/** Describes how much of its time limit an attempt used. */
import { clockText } from '../attempt/countdown.ts';

/** "58:47 of 60:00", "in practice mode" */
export const usedText = ({ ms, limitMs, mode }: { ms: number; limitMs: number | null; mode: string }): string =>
  limitMs === null || mode === 'practice'
    ? 'in practice mode'
    : `${clockText(Math.min(ms, limitMs))} of ${clockText(limitMs)}`;
