'use client';
/** Starts another attempt while one is open or in overtime, after explaining what will happen to that one. */
import { useId } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { codingOffers } from '../mode-words.ts';
import type { Phase } from '../page-attempt.ts';
import { StartChoice, type StartProps } from './start-choice.tsx';

interface StartDialogProps extends StartProps {
  /** `open` means an open practice attempt. */
  phase: Phase;
  refusal: string | null;
  onClose(): void;
}

export function StartDialog({ phase, refusal, onClose, ...start }: StartDialogProps) {
  const id = useId();
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[28rem]">
      <div className="p-5">
        <h2 id={id}>{phase === 'open' ? 'Start the clock' : 'Start again'}</h2>
        <p className="mt-1 text-13 text-ink-2">
          {phase === 'open'
            ? 'This ends your practice attempt. Its drafts and submissions stay in your history.'
            : 'This ends overtime. Your work stays in your history.'}
        </p>
        <RefusalNote message={refusal} className="mt-3" />
        <StartChoice
          {...start}
          first="timed"
          offers={codingOffers(start.kata, start.points).filter(({ mode }) => mode !== 'practice' || phase !== 'open')}
          beside={
            <Button size="big" onClick={onClose}>
              Not now
            </Button>
          }
        />
      </div>
    </Modal>
  );
}
