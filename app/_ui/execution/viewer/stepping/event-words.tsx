'use client';
/** The current event on a projector, in type that the back row can read. */
import { Minimize } from 'lucide-react';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Narration } from './narration.ts';

export function EventWords({ narration, event, onLeave }: { narration: Narration; event: number; onLeave(): void }) {
  const { trace, names, telling, when, violatedAt } = narration;
  const { action, outcome } = telling.event(event);
  return (
    <div className="event-words">
      <p className={`min-w-0 flex-1 ${event === violatedAt ? 'broken' : ''}`}>
        <span className="block truncate">
          <b>{names.head(trace.events[event]!.node)}</b> {action} <small className="text-ink-3">{when(event)}</small>
        </span>
        <span className="block truncate text-ink-2">{outcome}</span>
      </p>
      <Button look="ghost" onClick={onLeave}>
        <Minimize {...smallIcon} /> Exit{' '}
        <kbd className="max-wide:hidden" translate="no">
          Esc
        </kbd>
      </Button>
    </div>
  );
}
