/** Positions the marks of the attempts chart in px: time used against the limit, oldest on the left. Pure. */

/** A timed attempt. */
export interface ChartAttempt {
  id: string;
  /** Time to the first pass, or to the last submission if none passed. */
  usedMs: number;
  passed: boolean;
  fromMemory: boolean;
}

export interface ChartLayout {
  marks: readonly (ChartAttempt & { x: number; y: number })[];
  limitY: number;
  /** The position of the newest attempt's time, clear of the limit's label. Null if there are no marks. */
  label: { x: number; y: number } | null;
}

export const chart = { width: 172, height: 60, left: 6, right: 136, axisY: 54, limitY: 10.4 } as const;
/** More marks would touch each other. */
export const chartAttemptsMax = 8;

const firstX = 14;
const lastX = 120;
const stepMax = 35.3;
/** Overtime is drawn above the limit, up to this height. */
const topY = 5;
const labelTopY = 25;

/** Lays out the last `chartAttemptsMax` of `attempts`, which must be oldest first. */
export function layoutChart(attempts: readonly ChartAttempt[], limitMs: number): ChartLayout {
  const shown = attempts.slice(-chartAttemptsMax);
  const step = shown.length > 1 ? Math.min(stepMax, (lastX - firstX) / (shown.length - 1)) : 0;
  const marks = shown.map((attempt, index) => ({
    ...attempt,
    x: round(firstX + index * step),
    y: round(Math.max(topY, chart.axisY - (chart.axisY - chart.limitY) * (attempt.usedMs / limitMs))),
  }));
  const newest = marks.at(-1);
  return {
    marks,
    limitY: chart.limitY,
    label: newest ? { x: newest.x + 10, y: Math.max(newest.y + 4, labelTopY) } : null,
  };
}

const round = (value: number) => Math.round(value * 10) / 10;
