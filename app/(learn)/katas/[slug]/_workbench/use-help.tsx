'use client';
/** The workbench's part in conversations: the verdict's button, the note of an answer, and the dialog that both open. */
import { type MouseEvent, type ReactNode, useState } from 'react';
import { AskButton } from '#app/(learn)/submissions/_conversation/ask-button.tsx';
import type { ConversationPlace } from '#contract/teaching/conversation.ts';
import { UnreadBar } from '#ui/conversation/unread-note.tsx';
import { HelpDialog } from './help-dialog.tsx';
import type { WorkbenchProps } from './props/workbench-props.ts';
import type { Commands } from './use-commands.ts';
import type { WorkbenchState } from './use-workbench.ts';

/** It opens once the workbench shows that submission. Without a place, it opens at the line that the verdict blames. */
interface Wanted {
  submission: string;
  place: ConversationPlace | null;
}

export function useHelp(
  { kata, canAsk }: WorkbenchProps,
  { jobs, controls, underClock }: WorkbenchState,
  { executions }: Commands,
): Record<'button' | 'unread' | 'dialog', ReactNode> {
  const [wanted, want] = useState<Wanted | null>(null);
  const { followed } = jobs.submission;
  const close = () => want(null);
  const view = (name: string, step: number) => {
    close();
    executions?.view(name, step);
  };

  // A comment on earlier code leads to that code, so it waits until the clock stops.
  const unread = controls.unread.filter(
    (one) => !underClock || one.kata !== kata.slug || jobs.submissions.some(({ id }) => id === one.submission),
  );
  // A comment on this kata opens over the workbench. Its link first shows the submission, if that is an earlier one.
  const newest = unread[0];
  const link = newest?.kata === kata.slug && {
    href: `/katas/${kata.slug}?submission=${newest.submission}`,
    scroll: false,
    onClick(event: MouseEvent) {
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      if (newest.submission === followed?.subject.id) event.preventDefault();
      want(newest);
    },
  };
  return {
    button: canAsk && followed && (
      <AskButton side="learner" onClick={() => want({ submission: followed.subject.id, place: null })} />
    ),
    unread: <UnreadBar unread={unread} link={link || undefined} />,
    dialog: wanted && followed?.subject.id === wanted.submission && (
      <HelpDialog followed={followed} place={wanted.place} onView={executions ? view : undefined} onClose={close} />
    ),
  };
}
