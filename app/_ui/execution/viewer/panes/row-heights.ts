import { bisect } from '#ui/execution/story/bisect.ts';

/** The row heights of a long list: measured for rows that have been drawn, and estimated for the rest. */
export class RowHeights {
  private readonly heights: Float64Array;
  /** The top of each row, plus the end of the last. Recomputed on demand after a change. */
  private tops: Float64Array | null = null;

  constructor(count: number, estimate: number) {
    this.heights = new Float64Array(count).fill(estimate);
  }

  /** Returns whether the height changed. */
  set(row: number, height: number): boolean {
    if (Math.abs(this.heights[row]! - height) < 0.5) return false;
    this.heights[row] = height;
    this.tops = null;
    return true;
  }

  /** For the row after the last, returns the total height. */
  topOf(row: number): number {
    return this.all()[Math.min(row, this.heights.length)]!;
  }

  /** The row at a position, clamped to the first and last rows. */
  rowAt(top: number): number {
    const begun = bisect(this.all(), (rowTop) => rowTop <= top);
    return Math.max(0, Math.min(begun, this.heights.length) - 1);
  }

  private all(): Float64Array {
    if (this.tops) return this.tops;
    const tops = new Float64Array(this.heights.length + 1);
    this.heights.forEach((height, row) => (tops[row + 1] = tops[row]! + height));
    return (this.tops = tops);
  }
}
