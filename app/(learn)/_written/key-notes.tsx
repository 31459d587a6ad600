'use client';
/** Tells a writer when a key opens and what seeing it costs, and lets them ask for it. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { showKey } from '#server/work/writing/actions.ts';
import type { KeyWait } from '#server/work/writing/key-lock.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { useEndFocus } from '#ui/browser/use-arrival-focus.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { forfeitWords } from '#ui/prose/review/forfeit-words.ts';
import { Moment } from '#ui/time/moment.tsx';

export function KeyOpens({ wait: { closeMs, untilAccepted } }: { wait: KeyWait }) {
  if (closeMs === null) return 'You’ll see the model answer once your work is accepted.';
  return (
    <>
      You’ll see the model answer once {untilAccepted && 'your work is accepted and '}the assignment has closed for the
      whole class, after <Moment ms={closeMs} />.
    </>
  );
}

/** `bare` leaves out the button. */
export function KeyNotes({ writing, bare }: { writing: WritingDetail; bare: boolean }) {
  const { forfeit, keyWait, state, incident } = writing;
  useEndFocus(writing.offersKey);
  const mayRevise = state.kind !== 'accepted' && writing.followedBy === null;
  return (
    <>
      {forfeit && (forfeit.of === 'this' || mayRevise) && (
        <p className="note note-ochre mt-3 block wrap-anywhere">{forfeitWords(forfeit, 'writer')}</p>
      )}
      {keyWait && state.kind !== 'incomplete' && !isPersonalIncident(incident) && (
        <p className="mt-2 text-13 text-ink-2">
          <KeyOpens wait={keyWait} />
        </p>
      )}
      {writing.offersKey && !bare && <KeyOffer writing={writing} />}
    </>
  );
}

const unreachable = { kind: 'refused', message: 'Couldn’t reach the server. Try again.' } as const;

function KeyOffer({ writing: { id, kind } }: { writing: WritingDetail }) {
  const router = useRouter();
  const [asking, setAsking] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const show = async () => {
    const answer = await showKey({ writing: id }).catch(() => unreachable);
    setRefusal(answer.kind === 'refused' ? answer.message : null);
    if (answer.kind === 'refused') return;
    setAsking(false);
    router.refresh();
  };
  return (
    <>
      <Button className="mt-3" onClick={() => setAsking(true)}>
        Show the model answer
      </Button>
      {asking && (
        <Dialog title="Show the model answer?" onClose={() => setAsking(false)} className="w-[32rem]">
          <p className="mt-2 text-ink-2">
            Once you have seen it, a revision or a new {kind === 'analysis' ? 'analysis of this incident' : 'argument'}{' '}
            earns no points, even in a later course. What you have submitted so far still counts.
          </p>
          <RefusalNote message={refusal} className="mt-3" />
          <p className="mt-4 flex flex-wrap gap-2">
            <Button look="primary" onClick={() => void show()}>
              Show it
            </Button>
            <Button data-first-focus onClick={() => setAsking(false)}>
              Not yet
            </Button>
          </p>
        </Dialog>
      )}
    </>
  );
}
