import { describe, expect, it } from 'vitest';
import { layoutLine, scaleOf, type LineAttempt } from './line-layout.ts';

const minutes = (count: number): number => count * 60_000;
const attempt = (length: number, limit: number | null, ...marks: number[]): LineAttempt => ({
  lengthMs: minutes(length),
  limitMs: limit === null ? null : minutes(limit),
  marks: marks.map((after, index) => ({ id: `${index}`, afterMs: minutes(after) })),
});

describe('the scale', () => {
  it('the scale reaches just beyond the longest limit, including granted minutes', () => {
    const { endMs, ticks } = scaleOf([attempt(12, 20), attempt(57, 70)]);
    expect(endMs).toBeGreaterThan(minutes(70));
    expect(endMs).toBeLessThan(minutes(80));
    expect(ticks).toEqual([0, 15, 30, 45, 60]);
  });

  it('practice that went on for days does not stretch the scale', () => {
    expect(scaleOf([attempt(12, 20), attempt(5000, null, 4000)])).toEqual(scaleOf([attempt(12, 20)]));
  });

  it('the scale covers slow practice, so that its submissions do not pile up at the end', () => {
    expect(scaleOf([attempt(12, 20), attempt(68, null, 10, 60)]).endMs).toBeGreaterThan(minutes(68));
    expect(scaleOf([attempt(12, 20), attempt(5000, null, 40, 4000)]).ticks.at(-1)).toBe(40);
    expect(scaleOf([]).ticks).toEqual([0, 5]);
  });

  it('the scale never has too many marks to read', () => {
    for (const limit of [5, 20, 30, 60, 70, 180, 600, 5000])
      expect(scaleOf([attempt(1, limit)]).ticks.length).toBeLessThanOrEqual(7);
  });
});

describe('an attempt’s line', () => {
  const scale = scaleOf([attempt(60, 60)]);

  it('a line shows the submissions in order, and marks the time limit', () => {
    const { marks, limit, length, goesOn } = layoutLine(attempt(50, 60, 10, 25, 50), scale);
    expect(marks.map(({ id }) => id)).toEqual(['0', '1', '2']);
    expect(marks[0]!.at).toBeLessThan(marks[1]!.at);
    expect(marks[2]!.at).toBe(length);
    expect(limit).toBeCloseTo(100 / 1.08, 0);
    expect(goesOn).toBe(false);
  });

  it('two attempts show the same minute at the same place', () => {
    expect(layoutLine(attempt(20, 20, 12), scale).marks[0]!.at).toBe(
      layoutLine(attempt(60, 60, 12), scale).marks[0]!.at,
    );
  });

  it('a line that leaves the scale says so, and keeps every submission', () => {
    const { marks, length, goesOn, limit } = layoutLine(attempt(5000, null, 10, 4000, 4900), scale);
    expect([length, goesOn, limit]).toEqual([100, true, null]);
    expect(marks.map(({ at }) => at).slice(1)).toEqual([100, 100]);
  });

  it('a line reaches as far as a submission in overtime', () => {
    expect(layoutLine(attempt(60, 60, 63), scale).length).toBe(layoutLine(attempt(63, 60), scale).length);
  });
});
