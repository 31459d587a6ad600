'use client';
/** One conversation: its comments, how it stands, and a field for the next comment. */
import { Check, Hourglass } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState, type RefObject } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Comment, Conversation } from '#contract/teaching/conversation.ts';
import { Button } from '#ui/controls/button.tsx';
import { placeWords } from '#ui/conversation/words.ts';
import { initialsOf } from '#ui/shell/initials.ts';
import { Status } from '#ui/signs/status.tsx';
import { PlainText } from '#ui/text/plain-text.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { CommentForm } from './comment-form.tsx';
import { writesIn, type Talk } from './use-discussion.ts';

interface ThreadProps {
  talk: Talk;
  conversation: Conversation;
  /** What Escape does in its field. By default, the focus moves to the conversation. */
  onLeave?(): void;
}

export function Thread({ talk, conversation, onLeave }: ThreadProps) {
  const { id, place, cohort, comments, waiting } = conversation;
  const frame = useRef<HTMLElement>(null);
  const list = useRef<HTMLOListElement>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  useSeen(list, talk, conversation);
  const writes = writesIn(talk, conversation);
  const learns = talk.side === 'learner';
  const answers = waiting && !learns;
  const endWait = async () => {
    // The button is about to disappear.
    frame.current?.focus();
    setRefusal(await talk.endWait(conversation));
  };
  return (
    <article ref={frame} tabIndex={-1} className="thread" aria-label={`Conversation on ${placeWords(place)}`}>
      <ol ref={list} aria-live="polite">
        {comments.map((comment) => (
          <CommentItem key={comment.id} comment={comment} />
        ))}
      </ol>
      <p className="thread-state">
        <span role="status">{writes ? <State conversation={conversation} /> : 'Closed. Only you see it now.'}</span>
        {(talk.cohorts.length > 1 || !writes) && <bdi className="truncate">{visibleText(cohort.name)}</bdi>}
      </p>
      {writes && (
        <CommentForm
          unsent={id}
          label={answers ? 'Your answer' : 'Your reply'}
          placeholder={answers ? 'Write an answer' : learns ? 'Follow up' : 'Add a comment'}
          verb={answers ? 'Send answer' : 'Send reply'}
          onSend={(text) => talk.send({ cohort: cohort.id, place, text })}
          onLeave={onLeave ?? (() => frame.current?.focus())}
        >
          {waiting && (
            <Button look="ghost" onClick={endWait}>
              {learns ? 'Withdraw question' : 'Mark as answered'}
            </Button>
          )}
        </CommentForm>
      )}
      {refusal !== null && waiting && (
        <p role="alert" className="text-13 text-shu">
          {refusal}
        </p>
      )}
    </article>
  );
}

const CommentItem = ({ comment: { by, side, text, at } }: { comment: Comment }) => (
  <li className="comment" data-side={side}>
    <span className="comment-initials" aria-hidden="true">
      {initialsOf(by)}
    </span>
    <p className="comment-head">
      <bdi className="truncate font-medium text-ink">{visibleText(by)}</bdi>
      {side === 'instructor' && <span className="tag tag-ai">Instructor</span>}
      <Moment ms={at} />
    </p>
    <PlainText text={text} />
  </li>
);

function State({ conversation: { waiting, comments } }: { conversation: Conversation }) {
  if (!comments.some(({ side }) => side === 'learner')) return null;
  return waiting ? (
    <Status tone="caution" glyph={Hourglass} small>
      Waiting for an answer
    </Status>
  ) : (
    <Status tone="none" glyph={Check} small>
      {comments.at(-1)?.side === 'instructor' ? 'Answered' : 'No longer waiting'}
    </Status>
  );
}

/** Tells the server once an unread conversation is in view, rather than as soon as its page has loaded. */
function useSeen(list: RefObject<HTMLElement | null>, talk: Talk, conversation: Conversation): void {
  const unread = conversation.unread ? conversation.comments.at(-1)?.id : undefined;
  const onSeen = useEffectEvent(() => void talk.noteSeen(conversation));
  useEffect(() => {
    const last = list.current?.lastElementChild;
    if (unread === undefined || !last) return;
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      onSeen();
    });
    observer.observe(last);
    return () => observer.disconnect();
  }, [list, unread]);
}
