'use client';
/** Lists who sees the user's work, by cohort, with buttons to share more or leave. */
import { useState } from 'react';
import type { DescribedMembership } from '#server/cohorts/cohort/agreement.ts';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { CohortPlace } from './cohort-place.tsx';

export function Cohorts({ places }: { places: readonly DescribedMembership[] }) {
  const [told, setTold] = useState<{ message: string } | null>(null);
  return (
    <>
      {places.length === 0 && (
        <p className="mb-3 text-ink-2">Only you can see your work, except for any records you share by link.</p>
      )}
      {places.map((place) => (
        <CohortPlace key={place.id} place={place} onDone={(message) => setTold({ message })} />
      ))}
      {told && <Told outcome={told} />}
      <p className="mt-1 text-13 text-ink-2">
        <Link href="/join">Join a class</Link> if you have a code for one.
      </p>
    </>
  );
}
