'use client';
/** Asks for confirmation, because withdrawing a record is permanent. */
import { useRouter } from 'next/navigation';
import { useState, useTransition } from 'react';
import { withdrawOwnRecord } from '#server/summaries/record/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';

export function WithdrawRecord({ token, onClose }: { token: string; onClose: () => void }) {
  const router = useRouter();
  const [refusal, setRefusal] = useState<string | null>(null);
  const [pending, startTransition] = useTransition();
  const withdraw = () => {
    if (pending) return;
    startTransition(async () => {
      try {
        const withdrawn = await withdrawOwnRecord(token);
        if (withdrawn.kind === 'refused') return setRefusal(withdrawn.message);
        onClose();
        router.refresh();
      } catch {
        setRefusal('Couldn’t reach the server. The record wasn’t withdrawn. Try again in a moment.');
      }
    });
  };
  return (
    <Dialog title="Withdraw this record?" onClose={onClose} className="w-[30rem]">
      <p className="mt-2 text-14 text-ink-2">
        The link will only show that the record was withdrawn. This can’t be undone. Your work isn’t affected, and you
        can create a new record with a new link.
      </p>
      <RefusalNote message={refusal} className="mt-3" />
      <p className="mt-4 flex gap-2">
        <Button look="primary" aria-disabled={pending} onClick={withdraw}>
          Withdraw record
        </Button>
        <Button data-first-focus onClick={onClose}>
          Keep record
        </Button>
      </p>
    </Dialog>
  );
}
