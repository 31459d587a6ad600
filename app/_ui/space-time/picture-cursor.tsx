'use client';
/** The present moment of the large picture: a veil over what comes later, its time on the axis, a ring, and what is under way. */
import { useLayoutEffect, useRef } from 'react';
import type { Trace } from '../../../contract/trace.ts';
import { flightsAt, type Stop } from './cursor.ts';
import type { SpaceTimeLayout } from './layout.ts';
import { penOf } from './pen.ts';
import { eventOnTheAxis } from './ticks.ts';

/** As long as a step is eased in: --step in tokens.css. */
const easeMs = 160;

interface CursorProps {
  trace: Trace;
  layout: SpaceTimeLayout;
  stop: Stop;
  cursor: number;
  /** What of the layout is drawn. */
  part: SpaceTimeLayout;
}

export function PictureCursor({ trace, layout, stop, cursor, part }: CursorProps) {
  const layer = useRef<HTMLDivElement>(null);
  const steppedAt = useRef(-Infinity);
  useLayoutEffect(() => {
    // While a key is held, the next step comes before this one has been eased in: easing would draw every frame twice and lag behind.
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
 * Set by hand, as drawing every target and every word anew would cost a frame. One event can be reached with Tab, the current one; the focus
 * follows the cursor where it was in the picture. Words of what is still to come are faint.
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
