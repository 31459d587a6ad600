'use client';
/** Asks before an attempt ends: submit, give up or keep working. */
import { useId } from 'react';
import { Button } from '../button.tsx';
import { RefusalNote } from './refusal-text.tsx';
import { Modal } from '../shell/modal.tsx';

export type EndAs = 'handed-in' | 'abandoned';

interface EndDialogProps {
  /** Says whether the work has passed and what it still lacks. */
  standing: string | null;
  practice: boolean;
  passed: boolean;
  /** Nothing is left to do, so ending is the expected answer. */
  finished: boolean;
  /** The request in progress. */
  ending: EndAs | null;
  refusal: string | null;
  onEnd(as: EndAs): void;
  onClose(): void;
}

export function EndDialog({ standing, practice, passed, finished, ending, refusal, onEnd, onClose }: EndDialogProps) {
  const id = useId();
  const leaving = leavingWords(practice, passed);
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[32rem]">
      <div className="p-5">
        <h2 id={id}>End this attempt?</h2>
        {standing && <p className="mt-2">{standing}</p>}
        <p className="mt-2 text-ink-2">
          Submitting {!practice && 'stops the clock and '}sends your current code to the judge, unless it’s already been
          judged. {leaving.means} Either way, this can’t be undone.
        </p>
        <RefusalNote message={refusal} className="mt-3" />
        <p className="mt-4 flex flex-wrap gap-2">
          <Button look={finished ? 'plain' : 'primary'} data-first-focus onClick={onClose}>
            Keep working
          </Button>
          <Button look="ghost" className="wide:mr-auto" disabled={ending !== null} onClick={() => onEnd('abandoned')}>
            {ending === 'abandoned' ? leaving.underWay : leaving.act}
          </Button>
          <Button look={finished ? 'primary' : 'plain'} disabled={ending !== null} onClick={() => onEnd('handed-in')}>
            {ending === 'handed-in' ? 'Submitting' : 'Submit and end'}
          </Button>
        </p>
      </div>
    </Modal>
  );
}

/** What ending without a submission means. A pass in practice cannot be given up: it never counted. */
function leavingWords(practice: boolean, passed: boolean): Record<'act' | 'underWay' | 'means', string> {
  if (practice && passed)
    return { act: 'Just end', underWay: 'Ending', means: 'If you just end it, your drafts and your pass are kept.' };
  const counts = passed ? 'nothing in this attempt counts, not even its pass' : 'the attempt doesn’t count';
  return { act: 'Give up', underWay: 'Giving up', means: `If you give up, your drafts are kept but ${counts}.` };
}
