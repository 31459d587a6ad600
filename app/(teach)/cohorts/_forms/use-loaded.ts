'use client';
import { useCallback, useEffect, useState } from 'react';
import type { Refused } from '#server/refusal.ts';
import { answered } from './answered.ts';

/** Loads what a dialog shows, when it opens and on `reload`. `found` outlasts a later refusal. `load` must be stable. */
export function useLoaded<Found extends { kind: 'found' }>(load: () => Promise<Found | Refused>) {
  const [found, setFound] = useState<Found | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const reload = useCallback(async () => {
    const answer = await answered(load());
    setRefusal(answer.kind === 'refused' ? answer.message : null);
    if (answer.kind === 'found') setFound(answer);
  }, [load]);
  useEffect(() => void reload(), [reload]);
  return { found, refusal, reload };
}
