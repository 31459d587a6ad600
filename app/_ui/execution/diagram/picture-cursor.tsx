'use client';
/**
 * Marks the current event in the large diagram: a veil over later events, its time on the axis, a ring, and the
 * messages in flight.
 */
import { useLayoutEffect, useRef } from 'react';
import type { Trace } from '#contract/verdict/trace.ts';
import { flightsAt, type Stop } from './layout/cursor.ts';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { eventOnTheAxis } from './shapes/ticks.ts';
import { penOf } from './svg/pen.ts';

/** The duration of a step's easing: --step in tokens.css. */
const easeMs = 160;

interface CursorProps {
  trace: Trace;
  layout: SpaceTimeLayout;
  stop: Stop;
  cursor: number;
  /** The part of the layout that is drawn. */
  part: SpaceTimeLayout;
}

export function PictureCursor({ trace, layout, stop, cursor, part }: CursorProps) {
  const layer = useRef<HTMLDivElement>(null);
  const steppedAt = useRef(-Infinity);
  useLayoutEffect(() => {
    // While a key is held, steps come faster than the easing, which would then draw every frame twice and lag behind.
    const now = performance.now();
    layer.current?.parentElement?.classList.toggle('picture-hurried', now - steppedAt.current < easeMs);
    steppedAt.current = now;
  }, [cursor]);
  useLayoutEffect(() => markCurrent(layer.current?.parentElement, cursor), [cursor, part]);
  useLayoutEffect(() => {
    const sheet = layer.current?.parentElement;
    return () => markCurrent(sheet, Infinity);
  }, []);
  const turned = layout.direction === 'right';
  const pen = penOf(layout.direction);
  const moved = (x: number, y: number) => {
    const at = pen.at({ x, y });
    return { transform: `translate(${at.x}px, ${at.y}px)` };
  };
  const flights = flightsAt(part.messages, stop, cursor);
  const rest = Math.max(0, layout.height - stop.edge);
  return (
    <div ref={layer} className="picture-cursor" aria-hidden="true">
      <div
        className="picture-veil"
        style={{
          ...moved(0, stop.edge),
          ...(turned ? { width: rest, height: '100%' } : { height: rest, width: '100%' }),
        }}
      />
      <div className={`picture-now ${stop.broken ? 'picture-now-broken' : ''}`} style={moved(0, stop.y)}>
        <span style={{ minWidth: turned ? 28 : layout.measures.axis }}>{eventOnTheAxis(trace, cursor)}</span>
      </div>
      {/* A diamond marks its moment by itself. */}
      {stop.at && !stop.broken && <div className="picture-ring" style={moved(stop.at.x, stop.at.y)} />}
      {flights.map(({ x, y }, index) => (
        <div key={index} className="picture-flight" style={moved(x, y)} />
      ))}
    </div>
  );
}

/**
 * Updates the DOM directly, because rendering every target and label again would cost a frame. Only the current event
 * is a tab stop, and the focus follows the cursor if it was in the diagram. Labels of later events are faint.
 */
function markCurrent(sheet: Element | null | undefined, cursor: number): void {
  if (!sheet) return;
  const focused = sheet.contains(document.activeElement) && document.activeElement?.hasAttribute('data-event');
  for (const old of sheet.querySelectorAll('[aria-current]')) {
    old.removeAttribute('aria-current');
    old.setAttribute('tabindex', '-1');
  }
  const current = sheet.querySelector<SVGElement>(`[data-event="${cursor}"]`);
  current?.setAttribute('aria-current', 'step');
  current?.setAttribute('tabindex', '0');
  for (const words of sheet.querySelectorAll('[data-since]'))
    words.classList.toggle('to-come', Number(words.getAttribute('data-since')) > cursor);
  if (focused && current !== document.activeElement) current?.focus({ preventScroll: true });
}
