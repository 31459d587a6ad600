'use client';
/** The conversations on events, beside a submission's source, each with a way to its event. */
import { StepForward } from 'lucide-react';
import { type MouseEvent, useCallback } from 'react';
import { ofKata } from '#content/find-words.ts';
import { type ConversationPlace, placePath } from '#contract/teaching/conversation.ts';
import { executionOf } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { shownOf } from '#ui/execution/story/execution.ts';
import { narrationOf, eventTitle } from '#ui/execution/viewer/stepping/narration.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { focusPlace } from './at-place.tsx';
import { Thread } from './thread.tsx';
import type { Talk } from './use-discussion.ts';

interface EventThreadsProps {
  talk: Talk;
  verdict: Verdict;
  /** The place whose conversation takes the focus. */
  wanted?: ConversationPlace | null;
  /** Shows an event without leaving the page. */
  onView?(execution: string, event: number): void;
}

export function EventThreads({ talk, verdict, wanted, onView }: EventThreadsProps) {
  const { side } = talk;
  const focus = useCallback((thread: HTMLElement | null) => void (thread && focusPlace(thread, side)), [side]);
  return talk.conversations.map((conversation) => {
    const { id, place } = conversation;
    if (place.kind !== 'step') return null;
    const title = titleOf(verdict, place.execution, place.step);
    const isWanted = wanted?.kind === 'step' && wanted.execution === place.execution && wanted.step === place.step;
    const viewHere = (event: MouseEvent) => {
      if (!onView || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      onView(place.execution, place.step);
    };
    return (
      <div key={id} ref={isWanted ? focus : undefined} className="event-thread">
        <p>
          <span className="min-w-0 grow wrap-anywhere">{title ?? 'An event of an earlier verdict'}</span>
          {title !== null && (
            <Link
              className={buttonClass({ look: 'ghost' })}
              href={placePath(talk.submission, place)}
              onClick={viewHere}
            >
              <StepForward {...smallIcon} /> Go to event
            </Link>
          )}
        </p>
        <Thread talk={talk} conversation={conversation} />
      </div>
    );
  });
}

/** Null if the event is gone, because `npm run regrade` has replaced the verdict. */
function titleOf(verdict: Verdict, name: string, event: number): string | null {
  const execution = executionOf(verdict, name);
  const shown = execution && ofKata(verdict.kata, shownOf(execution));
  return shown?.trace.events[event] ? eventTitle(narrationOf(shown), event) : null;
}
