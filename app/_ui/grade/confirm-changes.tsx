'use client';
/** Shows whose points a save would change, and asks the instructor to confirm it. */
import type { Preview } from '#contract/teaching/point-changes.ts';
import { useId, useState } from 'react';
import { counted } from '#contract/text/counted.ts';
import { Button } from '../controls/button.tsx';
import { Modal } from '../controls/modal.tsx';
import { listedNames } from '../text/listed-names.ts';
import { newlyAffected } from './newly-affected.ts';
import { PointChanges } from './point-changes.tsx';

interface ConfirmChangesProps {
  preview: Preview;
  pending: boolean;
  onConfirm: (confirmation: string) => void;
  onClose: () => void;
}

export function ConfirmChanges({ preview, pending, onConfirm, onClose }: ConfirmChangesProps) {
  const heading = useId();
  const [first] = useState(preview);
  const { moved, outdatedBy, confirmation } = preview;
  const confirm = () => {
    if (!pending) onConfirm(confirmation);
  };
  // Going back could not stop a save that is on its way.
  const goBack = () => {
    if (!pending) onClose();
  };
  return (
    <Modal label={{ id: heading }} onClose={goBack} className="w-[40rem] flex-col open:flex">
      <div className="px-5 pt-5 pb-1">
        <h2 id={heading}>Change these learners’ points?</h2>
        <p className="mt-1 text-14 text-ink-2">Nothing is saved yet. If you go back, your edits stay in the form.</p>
        {outdatedBy !== null && (
          <p role="alert" className="note note-ochre mt-3 block wrap-anywhere">
            {outdatedBy === 'course' ? (
              'Someone else has just changed the course. Check this new list, then save again.'
            ) : (
              <GradesChanged names={newlyAffected(first.moved, moved)} />
            )}
          </p>
        )}
      </div>
      <div className="min-h-24 overflow-y-auto px-5">
        <PointChanges groups={moved} />
      </div>
      <p className="flex flex-wrap gap-2 p-5">
        <Button look="primary" aria-disabled={pending} onClick={confirm}>
          {pending ? 'Saving' : 'Confirm and save'}
        </Button>
        <Button data-first-focus aria-disabled={pending} onClick={goBack}>
          Go back
        </Button>
      </p>
    </Modal>
  );
}

const namesMax = 5;

function GradesChanged({ names }: { names: readonly string[] }) {
  const whom = names.length > namesMax ? counted(names.length, 'learner') : listedNames(names);
  return (
    <>
      The list changed while you were reading{names.length > 0 && <>, for {whom}</>}. If you confirm within a minute,
      the save also applies to any work that arrives until then.
    </>
  );
}
