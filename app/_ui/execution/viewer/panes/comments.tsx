'use client';
/** The viewer's place for conversations on steps: a button, a pane and marks. Its page supplies what they hold. */
import { MessageSquareText, X } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import type { Line } from '#ui/execution/story/fold.ts';
import { icon, smallIcon } from '#ui/signs/icon.ts';
import { type Narration, stepTitle } from '../stepping/narration.ts';
import { isShown } from '../stepping/steps.ts';

export interface StepComments {
  /** The events that have a conversation, in order. */
  marked: ReadonlySet<number>;
  /** The button's text. */
  label: string;
  /** Whether the reader came for the first step's conversation. */
  openFirst: boolean;
  render(props: CommentsProps): ReactNode;
}

export interface CommentsProps {
  /** The current event. */
  step: number;
  /** Rises each time that the reader calls for the pane, which then takes the focus. */
  calls: number;
  titleOf(step: number): string;
  onStep(step: number): void;
  onClose(): void;
}

interface Pane {
  isOpen: boolean;
  calls: number;
  open(): void;
  close(): void;
}

/** Until the reader decides, the pane is open if any step has a conversation. `onShow` brings it to a phone's front. */
export function useCommentsPane(comments: StepComments | undefined, onShow: (shown: boolean) => void): Pane {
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
  comments: StepComments;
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
  comments: StepComments;
  pane: Pane;
  narration: Narration;
  step: number;
  onStep(step: number): void;
}

export function CommentsPane({ comments, pane, narration, step, onStep }: CommentsPaneProps) {
  const titleOf = (event: number) => stepTitle(narration, event);
  // The button that leads to a step disappears there, so the focus follows into its conversation.
  const follow = (to: number) => {
    onStep(to);
    pane.open();
  };
  return (
    <section className="pane viewer-comments" aria-label="Comments">
      <div className="pane-head">
        <h2 className="grow py-1 text-wrap wrap-anywhere">{titleOf(step)}</h2>
        <Button look="ghost" size="square" className="-mr-2 flex-none" aria-label="Hide comments" onClick={pane.close}>
          <X {...icon} />
        </Button>
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Comments on this step">
        {comments.render({ step, calls: pane.calls, titleOf, onStep: follow, onClose: pane.close })}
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
