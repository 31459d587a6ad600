'use client';
/** Opens the viewer at the event that the address names, even after going back to the page. */
import { useRouter, useSearchParams } from 'next/navigation';
import { useMemo, useState } from 'react';
import { useDiscussion } from '#app/(learn)/submissions/_conversation/use-discussion.ts';
import { useEventComments } from '#app/(learn)/submissions/_conversation/use-event-comments.tsx';
import type { Discussion } from '#contract/teaching/conversation.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { Timer } from '#ui/attempt/timer.tsx';
import { useServerClock } from '#ui/attempt/use-countdown.ts';
import { shownOf } from '#ui/execution/story/execution.ts';
import { askedEvent } from '#ui/execution/viewer/use-address.ts';
import { Viewer, type ViewerProps } from '#ui/execution/viewer/viewer.tsx';

interface OpenedViewerProps extends Pick<
  ViewerProps,
  'kata' | 'steerable' | 'part' | 'suite' | 'rule' | 'crumbs' | 'code' | 'isAuthor'
> {
  /** The execution as one string, because React would serialise 50,000 events value by value. */
  json: string;
  /** The author's attempt at this kata, if its clock is running. */
  running: PageAttempt | null;
  /** The submission's id. */
  submission: string;
  /** The execution's name in the address. */
  name: string;
  discussion: Discussion | null;
}

export function OpenedViewer({ json, running, submission, name, discussion, ...rest }: OpenedViewerProps) {
  const execution = useMemo(() => JSON.parse(json) as Execution, [json]);
  const address = useSearchParams();
  // Read once: from here on the address follows the viewer.
  const [at] = useState(() => askedEvent(address.get('at'), shownOf(execution).trace.events.length));
  const comments = useEventComments(useDiscussion(submission, discussion), name, address.has('comments'));
  const router = useRouter();
  const clock = useServerClock(running?.id ?? null, running?.serverNow ?? 0);
  // This page hears no news of the attempt, so its timer says nothing about the draft.
  const attempt = running && {
    timer: <Timer attempt={running} clock={clock} drafted={false} />,
    onBack: () => router.push(`/katas/${rest.kata}`),
  };
  return <Viewer execution={execution} at={at} attempt={attempt ?? undefined} comments={comments} {...rest} />;
}
