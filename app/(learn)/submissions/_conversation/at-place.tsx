'use client';
/** All that stands at one line or event: its conversations, and a field to start one. */
import { useRef, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Conversation, ConversationPlace, Side } from '#contract/teaching/conversation.ts';
import { Button } from '#ui/controls/button.tsx';
import { Select } from '#ui/controls/select.tsx';
import { CommentForm } from './comment-form.tsx';
import { Thread } from './thread.tsx';
import { useUnsent } from './unsent.ts';
import { type Talk, writesIn } from './use-discussion.ts';

interface AtPlaceProps {
  talk: Talk;
  place: ConversationPlace;
  /** Those at this place. */
  conversations: readonly Conversation[];
  /** Whether the reader has chosen to write here. */
  open: boolean;
  onLeave(): void;
}

export function AtPlace({ talk, place, conversations, open, onLeave }: AtPlaceProps) {
  const frame = useRef<HTMLDivElement>(null);
  // One key for all lines, and one for all events, so that the text follows its writer to a better place.
  const unsent = `${talk.submission} ${place.kind}`;
  const isTyped = useUnsent(unsent) !== '';
  const isTaken = conversations.some((conversation) => writesIn(talk, conversation));
  const starts = open && talk.cohorts.length > 0 && (isTyped || !isTaken);
  return (
    <div ref={frame} tabIndex={-1} className="at-place">
      {conversations.map((conversation) => (
        <Thread key={conversation.id} talk={talk} conversation={conversation} onLeave={onLeave} />
      ))}
      {starts && (
        <Start talk={talk} place={place} unsent={unsent} onLeave={onLeave} onSent={() => frame.current?.focus()} />
      )}
    </div>
  );
}

/** A learner who comes to a conversation reads first, and everybody else came to write. Its end comes into view. */
export function focusPlace(within: Element, side: Side): void {
  const thread = side === 'learner' ? within.querySelector<HTMLElement>('article') : null;
  (thread ?? within.querySelector('textarea'))?.focus({ preventScroll: true });
  within.querySelector('.thread > :last-child')?.scrollIntoView({ block: 'nearest' });
}

/** “Ask about line 40”, “Comment on this event” */
export const invitation = (side: Side, what: string): string =>
  `${side === 'learner' ? 'Ask about' : 'Comment on'} ${what}`;

interface StartProps extends Pick<AtPlaceProps, 'talk' | 'place' | 'onLeave'> {
  unsent: string;
  onSent(): void;
}

function Start({ talk, place, unsent, onLeave, onSent }: StartProps) {
  const [chosen, choose] = useState<string | null>(null);
  const cohort = talk.cohorts.find(({ id }) => id === chosen) ?? talk.cohorts[0]!;
  const learns = talk.side === 'learner';
  const send = async (text: string) => {
    const failure = await talk.send({ cohort: cohort.id, place, text });
    if (failure === null) onSent();
    return failure;
  };
  return (
    <div className="thread thread-new">
      {talk.cohorts.length > 1 ? (
        <label className="thread-state justify-start">
          <span className="flex-none">{learns ? 'To the instructors of' : 'As an instructor of'}</span>
          <Select box="min-w-0" value={cohort.id} onChoose={choose}>
            {talk.cohorts.map(({ id, name }) => (
              <option key={id} value={id}>
                {visibleText(name)}
              </option>
            ))}
          </Select>
        </label>
      ) : (
        <p className="text-12 wrap-anywhere text-ink-3">
          {learns ? 'To the' : 'Seen by the learner and the'} instructors of <bdi>{visibleText(cohort.name)}</bdi>
        </p>
      )}
      <CommentForm
        unsent={unsent}
        onLeave={onLeave}
        label={learns ? 'Your question' : 'Your comment'}
        placeholder={
          learns ? 'What did you expect here, and what happened?' : 'Write a comment. Put `code` in backticks.'
        }
        verb={learns ? 'Send question' : 'Send comment'}
        onSend={send}
      >
        <Button look="ghost" onClick={onLeave}>
          Close
        </Button>
      </CommentForm>
    </div>
  );
}
