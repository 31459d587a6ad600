'use client';
/** Asks before an attempt ends: submit, give up or keep working. */
import { useId } from 'react';
import type { Finding } from '../../../../../../content/katas/outage-postmortem/findings.ts';
import { RefusalNote } from '../../../../../_ui/attempt/refusal-text.tsx';
import type { EndAs } from '../../../../../_ui/attempt/end-dialog.tsx';
import { Button } from '../../../../../_ui/button.tsx';
import { CheckList } from '../../../../../_ui/prose/check-list.tsx';
import { flagged, holds } from '../../../../../_ui/prose/live-findings.ts';
import { Modal } from '../../../../../_ui/shell/modal.tsx';

interface EndAnalysisProps {
  findings: readonly Finding[];
  /** The request in progress. */
  ending: EndAs | null;
  refusal: string | null;
  onEnd(as: EndAs): void;
  onClose(): void;
}

export function EndAnalysis({ findings, ending, refusal, onEnd, onClose }: EndAnalysisProps) {
  const id = useId();
  const ready = holds(findings);
  const worthSaying = ready ? flagged(findings) : findings.filter(({ blocks }) => blocks);
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[34rem]">
      <div className="p-5">
        <h2 id={id}>{ready ? 'Submit this analysis?' : 'End this attempt?'}</h2>
        <p className="mt-2 text-ink-2">
          {ready
            ? 'Submitting stops the clock and ends the attempt. You can’t edit the analysis afterwards unless it’s returned to you.'
            : 'Your analysis isn’t ready to submit. If you give up, your drafts are kept but the attempt doesn’t count. This can’t be undone.'}
        </p>
        {worthSaying.length > 0 && <CheckList findings={worthSaying} />}
        <RefusalNote message={refusal} className="mt-3" />
        <p className="mt-4 flex flex-wrap gap-2">
          <Button look={ready ? 'plain' : 'primary'} data-first-focus onClick={onClose}>
            Keep working
          </Button>
          <Button look="ghost" className="wide:mr-auto" disabled={ending !== null} onClick={() => onEnd('abandoned')}>
            Give up
          </Button>
          {ready && (
            <Button look="primary" disabled={ending !== null} onClick={() => onEnd('handed-in')}>
              {ending === 'handed-in' ? 'Submitting' : 'Submit and end'}
            </Button>
          )}
        </p>
      </div>
    </Modal>
  );
}
