'use client';
/**
 * Shows the current event in one line on a phone. It opens the list and the state, which do not fit beside the diagram.
 */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { icon } from '#ui/signs/icon.ts';
import { hasOutcome, type Narration } from './narration.ts';
import { Outcome } from './outcome.tsx';

/** What a phone shows. */
export type Front = 'picture' | 'story' | 'state' | 'comments';

interface PeekProps {
  narration: Narration;
  event: number;
  front: Front;
  onFront(front: Front): void;
}

export function Peek({ narration, event, front, onFront }: PeekProps) {
  const { trace, names, telling } = narration;
  const open = front !== 'picture';
  const Chevron = open ? ChevronDown : ChevronUp;
  return (
    <div className="peek">
      {open && front !== 'comments' && (
        <nav className="peek-tabs" aria-label="Execution details">
          {(['story', 'state'] as const).map((one) => (
            <button
              key={one}
              type="button"
              className="tab"
              aria-current={front === one || undefined}
              onClick={() => onFront(one)}
            >
              {one === 'story' ? 'Events' : 'State'}
            </button>
          ))}
        </nav>
      )}
      <button
        type="button"
        className="peek-line"
        aria-expanded={open}
        aria-description={open ? 'Back to diagram' : undefined}
        onClick={() => onFront(open ? 'picture' : 'story')}
      >
        <b>{names.head(trace.events[event]!.node)}</b>
        <span className="grow truncate">
          {hasOutcome(narration, event) ? <Outcome narration={narration} event={event} /> : telling.event(event).action}
        </span>
        <Chevron {...icon} />
      </button>
    </div>
  );
}
