'use client';
/** Creates the record of completion. */
import { useRouter } from 'next/navigation';
import { useState, useTransition } from 'react';
import { makeOwnRecord } from '#server/summaries/record/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';

export function MakeRecord() {
  const router = useRouter();
  const [refusal, setRefusal] = useState<string | null>(null);
  const [pending, startTransition] = useTransition();
  const make = () => {
    if (pending) return;
    startTransition(async () => {
      try {
        const made = await makeOwnRecord();
        if (made.kind === 'refused') setRefusal(made.message);
        else router.refresh();
      } catch {
        setRefusal('Couldn’t reach the server. The record wasn’t created. Try again in a moment.');
      }
    });
  };
  return (
    <>
      <p className="mt-2 mb-3 text-13 text-ink-2">
        Create a page with your name and passes to print or share. Anyone with the link can view it until you withdraw
        it.
      </p>
      <Button look="primary" aria-disabled={pending} onClick={make}>
        Create record
      </Button>
      <RefusalNote message={refusal} className="mt-3" />
    </>
  );
}
