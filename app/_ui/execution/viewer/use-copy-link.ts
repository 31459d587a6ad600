'use client';
/** Copies an address, and says for a moment whether that worked. */
import { useCallback, useEffect, useState } from 'react';
import { copyText } from '#ui/browser/copy-text.ts';

export type Copied = 'no' | 'yes' | 'refused';

const toldMs = 2500;

export function useCopyLink(address: () => string): { copied: Copied; copyLink: () => void } {
  const [copied, setCopied] = useState<Copied>('no');
  useEffect(() => {
    if (copied === 'no') return;
    const timer = setTimeout(() => setCopied('no'), toldMs);
    return () => clearTimeout(timer);
  }, [copied]);
  const copyLink = useCallback(
    () => void copyText(address()).then((done) => setCopied(done ? 'yes' : 'refused')),
    [address],
  );
  return { copied, copyLink };
}
