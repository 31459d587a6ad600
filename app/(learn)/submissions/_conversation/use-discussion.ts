'use client';
/** A submission's conversations on an open page: kept up to date by their stream, and changed by server actions. */
import { useMemo, useRef, useState } from 'react';
import {
  type Conversation,
  type Discussed,
  type Discussion,
  discussionSchema,
  type ConversationPlace,
} from '#contract/teaching/conversation.ts';
import { endWait, noteSeen, sendComment } from '#server/work/conversation/actions.ts';
import { useEventStream } from '#ui/browser/use-event-stream.ts';

/** Each change resolves to why it failed, or to null. */
export interface Talk extends Discussion {
  /** The submission's id. */
  submission: string;
  send(comment: { cohort: string; place: ConversationPlace; text: string }): Promise<string | null>;
  endWait(conversation: Conversation): Promise<string | null>;
  noteSeen(conversation: Conversation): Promise<string | null>;
}

const unreachable = 'Couldn’t reach the server. Check your connection, then try again.';

const isEmpty = ({ cohorts, conversations, hidden }: Discussion): boolean =>
  cohorts.length === 0 && conversations.length === 0 && !hidden;

/**
 * `first` is what the page came with, or `load` if it came with nothing. Returns null until there is something, which
 * for a learner outside any cohort is never: their page opens no stream.
 */
export function useDiscussion(submission: string, first: Discussion | 'load' | null): Talk | null {
  const given = first === 'load' || first === null || isEmpty(first) ? null : first;
  const [heard, setHeard] = useState<Discussion | null>(null);
  const streamed = useRef(0);
  useEventStream(given || first === 'load' ? `/api/submissions/${submission}/conversations/events` : null, (state) => {
    const parsed = discussionSchema.safeParse(state);
    if (!parsed.success) return;
    streamed.current += 1;
    setHeard(parsed.data);
  });
  const discussion = heard ?? given;
  return useMemo(() => {
    const change = async (action: (given: unknown) => Promise<Discussed>, input: object) => {
      const before = streamed.current;
      const answer = await action(input).catch((): Discussed => ({ kind: 'refused', message: unreachable }));
      if (answer.kind === 'refused') return answer.message;
      // A stream that spoke meanwhile is working, and may be ahead of this answer.
      if (streamed.current === before) setHeard(answer.discussion);
      return null;
    };
    const markOf = ({ id, comments }: Conversation) => ({ conversation: id, seen: comments.at(-1)?.id });
    return (
      discussion && {
        ...discussion,
        submission,
        send: (comment) => change(sendComment, { submission, ...comment }),
        endWait: (conversation) => change(endWait, markOf(conversation)),
        noteSeen: (conversation) => change(noteSeen, markOf(conversation)),
      }
    );
  }, [submission, discussion]);
}

export const writesIn = ({ cohorts }: Discussion, { cohort }: Conversation): boolean =>
  cohorts.some(({ id }) => id === cohort.id);
