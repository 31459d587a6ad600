'use client';
/** Lists who sees the user's work, by cohort, with buttons to share more or leave. */
import { useRouter } from 'next/navigation';
import { useActionState, useState } from 'react';
import { idle, type FormState } from '#contract/site/form-state.ts';
import { answerSharingByForm } from '#server/cohorts/cohort/actions.ts';
import type { Place } from '#server/cohorts/cohort/agreement.ts';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { CohortPlace } from './cohort-place.tsx';

export function Cohorts({ places }: { places: readonly Place[] }) {
  const router = useRouter();
  const [left, setLeft] = useState<{ message: string } | null>(null);
  const [state, send, pending] = useActionState(async (before: FormState, data: FormData) => {
    setLeft(null);
    const after = await answerSharingByForm(before, data);
    if (after.kind === 'done') router.refresh();
    return after;
  }, idle);
  return (
    <>
      {places.length === 0 && (
        <p className="mb-3 text-ink-2">
          Only you can see your work, except for any records of completion you share by link.
        </p>
      )}
      {places.map((place) => (
        <CohortPlace
          key={place.id}
          place={place}
          send={send}
          pending={pending}
          onLeft={(message) => setLeft({ message })}
        />
      ))}
      {left ? <Told outcome={left} /> : state.kind !== 'idle' && <Told outcome={state} />}
      <p className="mt-1 text-13 text-ink-2">
        <Link href="/join">Join a class</Link> if you have a code for one.
      </p>
    </>
  );
}
