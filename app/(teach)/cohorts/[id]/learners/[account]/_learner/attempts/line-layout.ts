/**
 * Places an attempt's line and marks on a scale of minutes that all of a learner's attempts share. Pure. Positions are
 * percentages of the scale.
 */
import { minuteMs } from '#contract/time-units.ts';

export interface LineAttempt {
  /** From the start to the end, or to now. */
  lengthMs: number;
  /** Granted minutes included; null in practice. */
  limitMs: number | null;
  /** The submissions in order, each with its time since the start. */
  marks: readonly { id: string; afterMs: number }[];
}

export interface Scale {
  endMs: number;
  /** In minutes, from 0. */
  ticks: readonly number[];
}

export interface LineLayout {
  length: number;
  /** Whether it continues past the scale, as practice can for days. */
  goesOn: boolean;
  limit: number | null;
  marks: readonly { id: string; at: number }[];
}

/** Room for a little overtime, and for the mark at the very end. */
const roomAfterLimit = 1.08;
/** The most that the scale shows of a practice attempt. */
const practiceMsMax = 90 * minuteMs;
const tickSteps = [5, 10, 15, 30, 60, 120];
const ticksMax = 6;

/** Fits the longest limit and the practice work, except work that went on for days. */
export function scaleOf(attempts: readonly LineAttempt[]): Scale {
  const shown = Math.max(5 * minuteMs, ...attempts.map((attempt) => attempt.limitMs ?? practisedMs(attempt)));
  const minutes = shown / minuteMs;
  const step = tickSteps.find((each) => minutes / each < ticksMax) ?? Math.ceil(minutes / ticksMax);
  const ticks = Array.from({ length: Math.floor(minutes / step) + 1 }, (_, index) => index * step);
  return { endMs: shown * roomAfterLimit, ticks };
}

/** Up to the end, or to the last submission within `practiceMsMax`. */
const practisedMs = ({ lengthMs, marks }: LineAttempt): number =>
  Math.max(0, ...[lengthMs, ...marks.map(({ afterMs }) => afterMs)].filter((ms) => ms <= practiceMsMax));

/** Marks beyond the scale are drawn at its end. */
export function layoutLine({ lengthMs, limitMs, marks }: LineAttempt, { endMs }: Scale): LineLayout {
  const place = (ms: number): number => Math.round((Math.min(Math.max(0, ms), endMs) / endMs) * 1000) / 10;
  const until = Math.max(lengthMs, ...marks.map(({ afterMs }) => afterMs));
  return {
    length: place(until),
    goesOn: until > endMs,
    limit: limitMs === null ? null : place(limitMs),
    marks: marks.map(({ id, afterMs }) => ({ id, at: place(afterMs) })),
  };
}
