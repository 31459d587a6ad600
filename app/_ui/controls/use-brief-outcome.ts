'use client';
/** Remembers for a moment how an action went, so that its button can say so. */
import { useEffect, useState } from 'react';

const toldMs = 2500;

export function useBriefOutcome<Outcome extends string>() {
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  useEffect(() => {
    if (outcome === null) return;
    const timer = setTimeout(() => setOutcome(null), toldMs);
    return () => clearTimeout(timer);
  }, [outcome]);
  return [outcome, setOutcome] as const;
}
