'use client';
/** The viewer's place for conversations on events: a button, a pane and marks. Its page supplies what they hold. */
import { MessageSquareText, X } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import type { Line } from '#ui/execution/story/fold.ts';
import { icon, smallIcon } from '#ui/signs/icon.ts';
import { type Narration, eventTitle } from '../stepping/narration.ts';
import { isShown } from '../stepping/steps.ts';

export interface EventComments {
  /** The events that have a conversation, in order. */
  marked: ReadonlySet<number>;
  /** The button's text. */
  label: string;
  /** Whether the reader came for the first event's conversation. */
  openFirst: boolean;
  render(props: CommentsProps): ReactNode;
}

export interface CommentsProps {
  /** The current event. */
  event: number;
  /** Rises each time that the reader calls for the pane, which then takes the focus. */
  calls: number;
  titleOf(event: number): string;
  onEvent(event: number): void;
  onClose(): void;
}

interface Pane {
  isOpen: boolean;
  calls: number;
  open(): void;
  close(): void;
}

/** Until the reader decides, the pane is open if any event has a conversation. `onShow` brings it to a phone's front. */
export function useCommentsPane(comments: EventComments | undefined, onShow: (shown: boolean) => void): Pane {
  const [chosen, choose] = useState<{ isOpen: boolean; calls: number } | null>(null);
  const isOpen = comments !== undefined && (chosen?.isOpen ?? (comments.openFirst || comments.marked.size > 0));
  const calls = chosen?.calls ?? Number(comments?.openFirst ?? false);
  return useMemo(
    () => ({
      isOpen,
      calls,
      open() {
        choose({ isOpen: true, calls: calls + 1 });
        onShow(true);
      },
      close() {
        choose({ isOpen: false, calls: 0 });
        onShow(false);
        // The bar has one such button, and a phone's stepper another. Only the visible one takes the focus.
        for (const button of document.querySelectorAll<HTMLElement>('.comments-button')) button.focus();
      },
    }),
    [isOpen, calls, onShow],
  );
}

interface CommentsButtonProps {
  comments: EventComments;
  pane: Pane;
  className: string;
}

export const CommentsButton = ({ comments: { label, marked }, pane, className }: CommentsButtonProps) => (
  <Button className={`comments-button ${className}`} title={`${label}, N`} aria-keyshortcuts="n" onClick={pane.open}>
    <MessageSquareText {...smallIcon} />
    <span className="max-[1100px]:sr-only">{label}</span>
    {marked.size > 0 && (
      <span className="count" aria-hidden="true">
        {marked.size}
      </span>
    )}
  </Button>
);

interface CommentsPaneProps {
  comments: EventComments;
  pane: Pane;
  narration: Narration;
  event: number;
  onEvent(event: number): void;
}

export function CommentsPane({ comments, pane, narration, event, onEvent }: CommentsPaneProps) {
  const titleOf = (event: number) => eventTitle(narration, event);
  // The button that leads to an event disappears there, so the focus follows into its conversation.
  const follow = (to: number) => {
    onEvent(to);
    pane.open();
  };
  return (
    <section className="pane viewer-comments" aria-label="Comments">
      <div className="pane-head">
        <h2 className="grow py-1 text-wrap wrap-anywhere">{titleOf(event)}</h2>
        <Button look="ghost" size="square" className="-mr-2 flex-none" aria-label="Hide comments" onClick={pane.close}>
          <X {...icon} />
        </Button>
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Comments on this event">
        {comments.render({ event, calls: pane.calls, titleOf, onEvent: follow, onClose: pane.close })}
      </div>
    </section>
  );
}

/** Whether a line of the list shows an event that has a conversation. */
export const hasComments = (line: Line, marked: ReadonlySet<number> | undefined): boolean =>
  marked !== undefined && [...marked].some((event) => isShown([line], event));

export const CommentMark = () => (
  <span className="comment-mark">
    <MessageSquareText {...smallIcon} />
    <span className="sr-only">, with comments</span>
  </span>
);
