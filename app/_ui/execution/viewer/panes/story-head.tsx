'use client';
/** The list's header: its number of lines, and the switch between the short story and all events. */
import { memo } from 'react';
import { counted } from '#contract/text/counted.ts';
import type { Extent } from '../stepping/shown-lines.ts';
import type { Moves } from '../stepping/use-stepping.ts';

interface StoryHeadProps {
  count: number;
  /** Whether the short story lists calls. */
  byCall: boolean;
  extent: Extent;
  hasShort: boolean;
  moves: Moves;
}

export const StoryHead = memo(function StoryHead({ count, byCall, extent, hasShort, moves }: StoryHeadProps) {
  const names = byCall ? { short: 'Calls', all: 'All events' } : { short: 'Causes', all: 'All' };
  return (
    <div className="pane-head">
      <h2 className="grow">{counted(count, byCall && extent === 'short' ? 'call' : 'event')}</h2>
      {(hasShort || byCall) && (
        <span className="segmented segmented-small" role="group" aria-label="Filter events">
          {(['short', 'all'] as const).map((one) => (
            <button key={one} type="button" aria-pressed={extent === one} onClick={() => moves.show(one)}>
              {names[one]}
            </button>
          ))}
        </span>
      )}
    </div>
  );
});
