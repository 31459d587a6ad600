import { describe, expect, it } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import type { Times } from '#server/summaries/results/times.ts';
import { layoutTimes, strip } from './times-layout.ts';

const times = (minutes: readonly number[], limit = 60): Times => ({
  limitMs: limit * minuteMs,
  timesMs: minutes.map((each) => each * minuteMs),
  medianMs: minutes.length === 0 ? null : minutes[Math.floor(minutes.length / 2)]! * minuteMs,
});
const points = (dots: string) =>
  [...dots.matchAll(/M([\d.]+) ([\d.]+)h0/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));

/** The least distance between two of the dots. */
function closest(dots: string): number {
  const all = points(dots);
  let least = Infinity;
  for (const [index, one] of all.entries())
    for (const { x, y } of all.slice(index + 1)) least = Math.min(least, Math.hypot(one.x - x, one.y - y));
  return least;
}

describe('time to pass', () => {
  it('each learner has a dot of their own, even if many took equally long', () => {
    for (const learners of [2, 26, 600]) {
      const minutes = Array.from({ length: learners }, (_, index) => 40 + (index % 7));
      const { dots, radius, height } = layoutTimes(times(minutes));
      expect(points(dots)).toHaveLength(learners);
      expect(closest(dots)).toBeGreaterThanOrEqual(2 * radius);
      for (const { y } of points(dots)) expect(Math.abs(y - height / 2)).toBeLessThan(height / 2);
    }
  });

  it('a dot stands within its own width of its time', () => {
    const { dots, radius, ...lines } = layoutTimes(times([30]));
    const middle = (strip.left + strip.right) / 2;
    expect(Math.abs(points(dots)[0]!.x - middle)).toBeLessThanOrEqual(2 * radius);
    expect(lines).toMatchObject({ medianX: middle, limitX: strip.right });
  });

  it('the chart of times has room for granted minutes, and can be empty', () => {
    expect(layoutTimes(times([70])).ticks.at(-1)).toMatchObject({ minutes: 75, x: strip.right });
    expect(layoutTimes(times([]))).toMatchObject({ dots: '', medianX: null });
  });
});
