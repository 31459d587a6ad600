'use client';
/** Asking for help and reading answers over the workbench, which stays mounted with its draft and its clock. */
import { X } from 'lucide-react';
import { useId, useMemo, useState } from 'react';
import { CommentedSource, type Picked } from '#app/(learn)/submissions/_conversation/commented-source.tsx';
import { blamedLine, sourceLines } from '#app/(learn)/submissions/_conversation/source-lines.ts';
import { EventThreads } from '#app/(learn)/submissions/_conversation/event-threads.tsx';
import { useDiscussion } from '#app/(learn)/submissions/_conversation/use-discussion.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import { hiddenWords, type ConversationPlace, unsharedWords } from '#contract/teaching/conversation.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import type { Followed } from '#ui/job/job.ts';
import { icon } from '#ui/signs/icon.ts';
import { LocalTime } from '#ui/time/local-time.tsx';

interface HelpDialogProps {
  followed: Followed<SubmissionState>;
  /** Null for the line that the verdict blames. */
  place: ConversationPlace | null;
  /** Undefined outside an attempt, where the viewer is a page of its own. */
  onView?(execution: string, step: number): void;
  onClose(): void;
}

export function HelpDialog({ followed: { subject, state }, place, onView, onClose }: HelpDialogProps) {
  const id = useId();
  const talk = useDiscussion(subject.id, 'load');
  const verdict = state.kind === 'done' ? state.verdict : null;
  const { lines } = useMemo(() => sourceLines(subject.source), [subject.source]);
  const [picked, pick] = useState<Picked | null>(() =>
    place?.kind === 'step'
      ? null
      : { line: Math.min(place?.line ?? blamedLine(verdict, lines), lines.length), open: true },
  );
  return (
    <Modal label={{ id }} onClose={onClose} className="help-dialog">
      <header>
        <div className="min-w-0 grow">
          <h2 id={id}>Ask for help</h2>
          <p className="text-12 text-ink-3">
            Your code as you submitted it at <LocalTime ms={subject.createdAt} />. Choose any line’s number.
          </p>
        </div>
        <Button look="ghost" size="square" className="flex-none" aria-label="Close dialog" onClick={onClose}>
          <X {...icon} />
        </Button>
      </header>
      <div className="help-body" aria-busy={talk === null}>
        {talk === null ? (
          <p className="p-4 text-13 text-ink-3" role="status">
            Waiting for the server…
          </p>
        ) : (
          <>
            {talk.cohorts.length === 0 && <p className="note m-4">{talk.hidden ? hiddenWords : unsharedWords}</p>}
            {verdict && <EventThreads talk={talk} verdict={verdict} onView={onView} wanted={place} />}
            <CommentedSource lines={lines} talk={talk} picked={picked} language={subject.language} onPick={pick} />
          </>
        )}
      </div>
    </Modal>
  );
}
