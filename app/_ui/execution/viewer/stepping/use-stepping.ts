'use client';
/**
 * Tracks the current event and which events are shown. The returned `moves` never change, so they cause no re-render.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Line } from '#ui/execution/story/fold.ts';
import { allLines, type Extent, shortLines, type Story } from './shown-lines.ts';
import { alongLane, eventOf, isShown, laneOfDigit, latestOnLane, nextOfMessage, placeOf } from './steps.ts';

export interface Moves {
  /** Moves to an event by index, and shows all events if it had no line. */
  to(event: number): void;
  /** Like `to`, but also unfolds the event that a fold stands at. */
  reveal(event: number): void;
  /** Moves by a number of lines. */
  by(lines: number): void;
  /** Moves to a line by index. */
  toLine(place: number): void;
  start(): void;
  end(): void;
  violation(): void;
  alongLane(by: 1 | -1): void;
  message(): void;
  digit(digit: number): void;
  show(extent: Extent): void;
  /** Unfolds events `first` to `last`. */
  open(first: number, last: number): void;
}

export interface Stepping {
  /** Index of the event. */
  cursor: number;
  /** The lines of the list. */
  lines: readonly Line[];
  /** Every line, for the diagram. */
  all: readonly Line[];
  place: number;
  extent: Extent;
  /** Whether the short story is any shorter. */
  hasShort: boolean;
  moves: Moves;
}

const nothing: ReadonlySet<number> = new Set();

export function useStepping(story: Story, startAt: number): Stepping {
  const [cursor, setCursor] = useState(startAt);
  // A link may name an event inside a fold.
  const [opened, setOpened] = useState<ReadonlySet<number>>(() => new Set([startAt]));
  const all = useMemo(() => allLines(story, opened), [story, opened]);
  const short = useMemo(() => shortLines(story, all), [story, all]);
  const [extent, setExtent] = useState<Extent>(() => (isShown(short, startAt) ? 'short' : 'all'));
  const lines = extent === 'short' ? short : all;
  const latest = useRef({ story, cursor, short, all, lines });
  useLayoutEffect(() => {
    latest.current = { story, cursor, short, all, lines };
  });

  const moves = useMemo((): Moves => {
    const now = () => latest.current;
    const to = (event: number | null | undefined, alone = false) => {
      if (event == null || !now().story.shown.trace.events[event]) return;
      if (!isShown(now().lines, event)) setExtent('all');
      // A comment, or a message's other end, may be inside a fold.
      const line = now().all[placeOf(now().all, event)];
      if (line?.kind === 'fold' && (alone || event < line.last)) {
        setOpened((opened) => new Set([...opened, event]));
        setExtent('all');
      }
      setCursor(event);
    };
    const toLine = (place: number) => {
      const { lines } = now();
      const line = lines[Math.max(0, Math.min(lines.length - 1, place))];
      if (line) to(eventOf(line));
    };
    return {
      to: (event) => to(event),
      reveal: (event) => to(event, true),
      toLine,
      by: (count) => toLine(placeOf(now().lines, now().cursor) + count),
      start: () => toLine(0),
      end: () => toLine(Infinity),
      violation: () => to(now().story.shown.violatedAt),
      alongLane: (by) =>
        to(alongLane(now().story.shown.trace, now().lines, now().cursor, by, now().lines === now().short)),
      message: () => to(nextOfMessage(now().story.shown.trace, now().cursor)),
      digit(digit) {
        const { trace } = now().story.shown;
        const lane = laneOfDigit(trace, digit);
        if (lane !== null) to(latestOnLane(trace, lane, now().cursor));
      },
      show(extent) {
        const { short, all, cursor } = now();
        setOpened(nothing);
        setExtent(extent);
        const lines = extent === 'short' ? short : all;
        if (!isShown(lines, cursor)) setCursor(eventOf(lines[Math.max(0, placeOf(lines, cursor))]!));
      },
      open(first, last) {
        setOpened((opened) => new Set([...opened, ...Array.from({ length: last - first + 1 }, (_, by) => first + by)]));
        setCursor(first);
      },
    };
  }, []);
  // Folding a node may take the current event out of the short story.
  const { unfolded } = story.shown;
  useLayoutEffect(() => {
    if (unfolded) moves.to(latest.current.cursor);
  }, [moves, unfolded]);
  return { cursor, lines, all, place: placeOf(lines, cursor), extent, hasShort: short !== all, moves };
}
