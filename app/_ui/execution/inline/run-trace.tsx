'use client';
/**
 * A run's interactive trace. Pointing at an event, in the diagram or the table, shows its past, its future and the
 * concurrent events. A click or ↵ pins the event; pointing at a second one, or tapping it, then compares the two.
 */
import { type SyntheticEvent, useDeferredValue, useMemo, useState } from 'react';
import type { Trace } from '#contract/verdict/trace.ts';
import { SpaceTime } from '../diagram/space-time.tsx';
import { causality, relationsTo } from '../story/happened-before.ts';
import { ConcurrentPairs } from './concurrent-pairs.tsx';
import { EventTable } from './event-table.tsx';
import { RelationsTold } from './relations-told.tsx';

type Pair = readonly [number, number];

/** The pinned event, and a second one to compare it with. */
type Held = readonly [] | readonly [number] | Pair;

/** The pinned events after a click. Clicking a pinned event unpins it. */
function heldAfter([first, second]: Held, clicked: number): Held {
  if (first === undefined) return [clicked];
  if (first === clicked) return [];
  return second === clicked ? [first] : [first, clicked];
}

/** Pixels of the diagram that a laptop shows under the report's head. */
const firstScreen = 720;

interface RunTraceProps {
  trace: Trace;
  /** The submission's answer to "which events are concurrent", if the kata asks. */
  pairs?: readonly Pair[];
  /** Heads the table. */
  heading: string;
}

export function RunTrace({ trace, pairs, heading }: RunTraceProps) {
  const [pointed, setPointed] = useState<number | null>(null);
  const [held, setHeld] = useState<Held>([]);
  const direct = useMemo(() => causality(trace), [trace]);
  const [pair, setPair] = useState<Pair | null>(null);
  const event = pair ? pair[0] : (held[0] ?? pointed);
  const relations = useMemo(() => (event === null ? [] : relationsTo(direct, event)), [direct, event]);
  const second = pair ? pair[1] : pointed === event ? null : pointed;
  const other = second ?? held[1] ?? null;
  // Most of a run lies below the first screen, and can follow a moment later.
  const isWhole = useDeferredValue(true, false);
  const toggle = ({ target }: SyntheticEvent) => {
    const index = (target as Element).closest('[data-event]')?.getAttribute('data-event');
    if (index) setHeld((before) => heldAfter(before, Number(index)));
  };
  return (
    <div
      onClick={toggle}
      onKeyDown={(stroke) => {
        if (stroke.key === 'Enter') toggle(stroke);
        if (stroke.key === 'Escape') setHeld([]);
      }}
    >
      {trace.events.length > 1 && (
        <div className="run-relations" role="status">
          <RelationsTold held={held.length > 0} {...{ trace, direct, relations, event, other }} />
        </div>
      )}
      <SpaceTime
        trace={trace}
        title="Your run"
        active={other ?? event}
        held={pair ? pair[0] : (held[0] ?? null)}
        onActive={setPointed}
        list={false}
        sketched={isWhole ? undefined : firstScreen}
      />
      {pairs && isWhole && <ConcurrentPairs pairs={pairs} onPoint={setPair} />}
      <h3 className="quiet-h">{heading}</h3>
      <div className="scroll-sideways" tabIndex={0} role="region" aria-label="Events, as a table">
        {isWhole && (
          <EventTable
            caption="Events of your run"
            trace={trace}
            marked={new Set([event, other].filter((index) => index !== null))}
            relations={relations}
            onPoint={setPointed}
          />
        )}
      </div>
    </div>
  );
}
