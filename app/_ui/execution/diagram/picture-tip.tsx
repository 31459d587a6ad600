'use client';
/** A tooltip for the event under the pointer. */
import type { Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Relation } from '../story/happened-before.ts';
import { momentOf } from '../story/names.ts';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { RelationCounts } from './pointed-at.tsx';
import { penOf } from './svg/pen.ts';

interface TipProps {
  trace: Trace;
  layout: SpaceTimeLayout;
  telling: Telling;
  pointed: number;
  /** Absent unless the diagram shows relations. */
  relations?: readonly (Relation | null)[];
}

export function EventTip({ trace, layout, telling, pointed, relations }: TipProps) {
  const mark = layout.events.find(({ index }) => index === pointed);
  if (!mark) return null;
  const { action, outcome } = telling.event(pointed);
  const { x, y } = penOf(layout.direction).at(mark);
  const width = layout.direction === 'right' ? layout.height : layout.width;
  const toTheLeft = x > width / 2;
  return (
    <div
      className="picture-tip"
      aria-hidden="true"
      style={{ top: y + 14, ...(toTheLeft ? { right: width - x - 8 } : { left: x - 8 }) }}
    >
      <p>
        <b>{action}</b> <span className="text-ink-3">{momentOf(trace, pointed)}</span>
      </p>
      {outcome && <p className="text-ink-2">{outcome}</p>}
      {relations && <RelationCounts relations={relations} />}
    </div>
  );
}
