'use client';
import { useState } from 'react';
import { useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import { applyKataRegrade, startKataRegrade } from '#server/cohorts/kata/actions.ts';
import type { NamedKata } from '#server/cohorts/kata/manage.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Told } from '#ui/controls/told.tsx';

/** `step` is the next one, if there is any. */
export function RegradeButton({ named, step }: { named: NamedKata; step: 'start' | 'apply' | null }) {
  const { refreshNow } = useRefresh();
  const { send, pending, refusal } = useSending();
  const [told, setTold] = useState<{ message: string } | null>(null);
  const take = () =>
    send(
      () => (step === 'apply' ? applyKataRegrade(named) : startKataRegrade(named)),
      (outcome) => {
        setTold(step === 'apply' ? outcome : null);
        refreshNow();
      },
    );
  return (
    <div className="mt-3 grid justify-items-start gap-3">
      {step === null ? (
        told && <Told outcome={told} />
      ) : (
        <Button aria-disabled={pending} onClick={take}>
          {step === 'apply' ? 'Apply the results' : 'Regrade'}
        </Button>
      )}
      <RefusalNote message={refusal} className="" />
    </div>
  );
}
