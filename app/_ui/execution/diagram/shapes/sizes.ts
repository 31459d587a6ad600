/** How large a drawing's parts are, in pixels. */
export type Size = 'thumb' | 'mini' | 'full' | 'art';
/** The direction of time. Layouts always run down; a horizontal diagram swaps the axes when it is drawn. */
export type Direction = 'down' | 'right';

export interface Measures {
  /** The first event's position. Lanes begin above it. */
  top: number;
  /** The height of the lanes' names, with any groups above them and clocks below them. */
  heads: number;
  /** Below the last event. */
  bottom: number;
  /** The distance between two events that are a typical time apart. */
  row: number;
  /** The margin beside the outer lanes, as a fraction of the distance between two. */
  side: number;
  /** Room for the time axis; 0: none. */
  axis: number;
  /** Whether to draw lane names, labels and numbers. */
  words: boolean;
  event: number;
  arrow: number;
  cone: number;
  /** Half the width of a crash's cap. */
  cap: number;
}

const sizes: Record<Size, Omit<Measures, 'heads'>> = {
  thumb: { top: 10, bottom: 8, row: 14, side: 0.24, axis: 0, words: false, event: 2.6, arrow: 4.5, cone: 8, cap: 5 },
  mini: { top: 46, bottom: 42, row: 27, side: 0.3, axis: 30, words: true, event: 4, arrow: 7, cone: 16, cap: 8 },
  full: { top: 58, bottom: 50, row: 36, side: 0.62, axis: 44, words: true, event: 5, arrow: 8, cone: 18, cap: 8 },
  art: { top: 82, bottom: 48, row: 10, side: 0.6, axis: 0, words: false, event: 4, arrow: 0, cone: 18, cap: 8 },
};

/** In a horizontal diagram labels lie along the time axis, so it needs more room, and the lane names come before it. */
export function measuresOf(size: Size, direction: Direction): Measures {
  const measures = { ...sizes[size], heads: 21 };
  if (direction === 'down') return measures;
  return { ...measures, top: 120, bottom: 60, row: measures.row * 1.6, side: 0.5, axis: 26 };
}
