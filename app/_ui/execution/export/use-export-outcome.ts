'use client';
/** Remembers the result of the last export for a moment. */
import { useEffect, useState } from 'react';

export type ExportOutcome = 'Saved' | 'Copied' | 'Not saved' | 'Not copied';

const toldMs = 2500;

export function useExportOutcome() {
  const [outcome, setOutcome] = useState<ExportOutcome | null>(null);
  useEffect(() => {
    if (outcome === null) return;
    const timer = setTimeout(() => setOutcome(null), toldMs);
    return () => clearTimeout(timer);
  }, [outcome]);
  return [outcome, setOutcome] as const;
}
