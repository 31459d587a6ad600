'use client';
/**
 * Draws only the visible rows of a long list, and keeps the current row in view. Rows carry their index as `data-row`;
 * the list pads `before` and `after` pixels for the others.
 */
import {
  type RefObject,
  type UIEventHandler,
  useEffect,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from 'react';
import { RowHeights } from './row-heights.ts';

interface Window {
  /** The element that scrolls. */
  box: RefObject<HTMLDivElement | null>;
  onScroll: UIEventHandler;
  /** The indices of the rows to draw, excluding `last`. */
  first: number;
  last: number;
  before: number;
  after: number;
}

interface Options {
  /** A different list is measured from scratch. */
  rows: readonly unknown[];
  /** The current row's index. */
  current: number;
  /** The estimated row height, in pixels. */
  estimate: number;
}

/** The minimum number of rows to draw. Most lists are shorter, and so are drawn whole. */
const least = 60;
/** Pixels to draw above and below the visible rows. */
const margin = 500;

export function useWindow({ rows, current, estimate }: Options): Window {
  const count = rows.length;
  const box = useRef<HTMLDivElement>(null);
  const heights = useMemo(() => new RowHeights(count, estimate), [rows, count, estimate]); // eslint-disable-line react-hooks/exhaustive-deps -- another list, other heights
  const [[from, to], setRange] = useState(() => around(current));
  const [measured, remeasure] = useReducer((times: number) => times + 1, 0);
  /** The row to scroll into view. */
  const sought = useRef<number | null>(null);
  const currently = useRef(current);
  /** The last known viewport. Asking the browser would force a layout at each step. */
  const sight = useRef({ top: 0, height: 0 });

  const first = Math.max(0, Math.min(from, count - least));
  const last = Math.min(count, Math.max(to, first + least));

  useLayoutEffect(() => {
    sought.current = currently.current = current;
  }, [current, rows]);

  useLayoutEffect(() => {
    const element = box.current;
    if (!element || element.clientHeight === 0) return;
    let news = measured === 0;
    for (const row of element.querySelectorAll<HTMLElement>('[data-row]'))
      news = heights.set(Number(row.dataset.row), row.getBoundingClientRect().height) || news;
    if (news) remeasure();
  }, [heights, first, last, measured]);

  // Runs after all layout effects, because their writes would force a second layout.
  useEffect(() => {
    const element = box.current;
    if (!element || sought.current === null) return;
    const drawn = sought.current >= first && sought.current < last;
    if (drawn && isInSight(heights, sought.current, sight.current)) {
      sought.current = null;
      return;
    }
    if (element.clientHeight === 0) return;
    const row = element.querySelector(`[data-row="${sought.current}"]`);
    if (!row) return setRange(around(sought.current));
    bringIntoSight(element, row);
    sought.current = null;
  }, [heights, current, rows, first, last, measured]);

  useEffect(() => {
    // A new width rewraps the rows, and a hidden pane has measured nothing.
    const observer = new ResizeObserver(([entry]) => {
      sight.current.height = entry?.contentRect.height ?? 0;
      sought.current = currently.current;
      remeasure();
    });
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  const onScroll: UIEventHandler = ({ currentTarget: { scrollTop, clientHeight } }) => {
    sight.current = { top: scrollTop, height: clientHeight };
    if (clientHeight === 0 || count <= least) return;
    const top = heights.rowAt(scrollTop);
    const bottom = heights.rowAt(scrollTop + clientHeight) + 1;
    if (top >= first && bottom <= last) return;
    setRange([heights.rowAt(scrollTop - margin), heights.rowAt(scrollTop + clientHeight + margin) + 1]);
  };
  // Nothing scrolls to the current row before hydration, so the drawn rows start at the top.
  const [before, after] = measured === 0 ? [0, 0] : [heights.topOf(first), heights.topOf(count) - heights.topOf(last)];
  return { box, onScroll, first, last, before, after };
}

const around = (row: number): [number, number] => [row - least / 2, row + least / 2];

/** Pixels between the current row and the edge. */
const room = 56;

const isInSight = (heights: RowHeights, row: number, { top, height }: { top: number; height: number }): boolean =>
  heights.topOf(row) - room >= top && heights.topOf(row + 1) + room <= top + height;

/** Scrolls as little as possible, leaving a margin. Unlike `scrollIntoView`, it does not move the page. */
function bringIntoSight(box: Element, row: Element): void {
  const outer = box.getBoundingClientRect();
  const inner = row.getBoundingClientRect();
  const free = Math.min(room, Math.max(0, (outer.height - inner.height) / 2));
  if (inner.top < outer.top + free) box.scrollTop -= outer.top + free - inner.top;
  else if (inner.bottom > outer.bottom - free) box.scrollTop += inner.bottom - outer.bottom + free;
}
