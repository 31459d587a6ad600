'use client';
/** Copies an address, and says for a moment whether that worked. */
import { useCallback } from 'react';
import { copyText } from '#ui/browser/copy-text.ts';
import { useBriefOutcome } from '#ui/controls/use-brief-outcome.ts';

export type Copied = 'no' | 'yes' | 'refused';

export function useCopyLink(address: () => string): { copied: Copied; copyLink: () => void } {
  const [copied, setCopied] = useBriefOutcome<Copied>();
  const copyLink = useCallback(
    () => void copyText(address()).then((done) => setCopied(done ? 'yes' : 'refused')),
    [address, setCopied],
  );
  return { copied: copied ?? 'no', copyLink };
}
