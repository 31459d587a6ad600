'use client';
/** Shows the numbered events that have scrolled out of sight, at the edge beyond which they lie. Each leads to its event. */
import { ArrowDown, ArrowLeft, ArrowRight, ArrowUp } from 'lucide-react';
import { type RefObject, useEffect, useMemo, useState } from 'react';
import { smallIcon } from '#ui/signs/icon.ts';
import { CauseNumber } from '../story/cause-number.tsx';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { type Side, sideBeyond } from './layout/window.ts';
import { turnedHeadsWidth } from './shapes/heads.ts';
import type { EventMark } from './shapes/marks.ts';
import { penOf } from './svg/pen.ts';

interface FurtherMarksProps {
  /** It must be this component's parent. */
  scroller: RefObject<HTMLElement | null>;
  layout: SpaceTimeLayout;
  onPick?: (event: number) => void;
}

const arrows = { above: ArrowUp, below: ArrowDown, left: ArrowLeft, right: ArrowRight };
const spoken = { above: 'above', below: 'below', left: 'to the left', right: 'to the right' };

export function FurtherMarks({ scroller, layout, onPick }: FurtherMarksProps) {
  const marks = useMemo(() => layout.events.filter(({ badge }) => badge).sort((a, b) => a.badge! - b.badge!), [layout]);
  const pen = penOf(layout.direction);
  // The lanes' names stay in view, and cover this much.
  const [left, top] = layout.direction === 'right' ? [turnedHeadsWidth, 0] : [0, layout.measures.heads + 5];
  const [seen, setSeen] = useState({ height: 0, sides: [] as (Side | null)[] });
  useEffect(() => {
    const element = scroller.current;
    if (!element) return;
    const look = () => {
      const { scrollLeft: x, scrollTop: y, clientWidth: width, clientHeight: height } = element;
      const sight = { x1: x + left, y1: y + top, x2: x + width, y2: y + height };
      const sides = height === 0 ? [] : marks.map((mark) => sideBeyond(sight, pen.at(mark)));
      setSeen((was) => (was.height === height && was.sides.join() === sides.join() ? was : { height, sides }));
    };
    const observer = new ResizeObserver(look);
    observer.observe(element);
    element.addEventListener('scroll', look, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', look);
    };
  }, [scroller, marks, pen, left, top]);

  function show(mark: EventMark): void {
    const element = scroller.current!;
    const { x, y } = pen.at(mark);
    element.scrollTo({ left: x - element.clientWidth / 2, top: y - element.clientHeight / 2 });
    // The button is about to go, so the focus moves on.
    (element.querySelector<SVGElement>(`[data-event="${mark.index}"]`) ?? element).focus({ preventScroll: true });
    onPick?.(mark.index);
  }
  const bySide = Map.groupBy(marks, (_, place) => seen.sides[place]);
  return (
    <div className="further-marks">
      <div style={{ left, top, height: Math.max(0, seen.height - top) }}>
        {[...bySide].map(([side, beyond]) => {
          if (!side) return null;
          const Arrow = arrows[side];
          return (
            <div key={side} data-side={side} role="group" aria-label={`Marked events ${spoken[side]}`}>
              <Arrow {...smallIcon} />
              {beyond.map((mark) => (
                <button key={mark.index} type="button" onClick={() => show(mark)}>
                  <span className="sr-only">Show</span> <CauseNumber number={mark.badge!} broken={mark.broken} />
                </button>
              ))}
            </div>
          );
        })}
      </div>
    </div>
  );
}
