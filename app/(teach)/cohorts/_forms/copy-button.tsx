'use client';
/** Copies text, and briefly says so in its label. */
import { Check, Copy } from 'lucide-react';
import type { ReactNode } from 'react';
import { copyText } from '#ui/browser/copy-text.ts';
import { Button, type ButtonLook } from '#ui/controls/button.tsx';
import { useBriefOutcome } from '#ui/controls/use-brief-outcome.ts';
import { smallIcon } from '#ui/signs/icon.ts';

interface CopyButtonProps extends Pick<ButtonLook, 'look'> {
  /** Called on press, because links start with the site's origin as the browser knows it. */
  text: () => string;
  /** For screen readers, if `children` alone says too little. */
  label?: string;
  children: ReactNode;
}

export function CopyButton({ text, label, look, children }: CopyButtonProps) {
  const [outcome, setOutcome] = useBriefOutcome<'Copied' | 'Not copied'>();
  const copy = async () => setOutcome((await copyText(text())) ? 'Copied' : 'Not copied');
  return (
    <Button look={look} aria-label={outcome === null ? label : undefined} onClick={() => void copy()}>
      {outcome === 'Copied' ? <Check {...smallIcon} /> : <Copy {...smallIcon} />}
      <span aria-live="polite" className={outcome === 'Copied' ? 'text-held' : undefined}>
        {outcome ?? children}
      </span>
    </Button>
  );
}
