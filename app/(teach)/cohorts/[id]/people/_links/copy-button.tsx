'use client';
/** Copies text, and briefly says so in its label. */
import { Check, Copy } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { copyText } from '#ui/browser/copy-text.ts';
import { Button, type ButtonLook } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

/** How long "Copied" shows. */
const copiedMs = 2500;

interface CopyButtonProps extends Pick<ButtonLook, 'look'> {
  /** Called on press, because links start with the site's origin as the browser knows it. */
  text: () => string;
  /** For screen readers, if `children` alone says too little. */
  label?: string;
  children: ReactNode;
}

export function CopyButton({ text, label, look, children }: CopyButtonProps) {
  const [state, setState] = useState<'idle' | 'copied' | 'refused'>('idle');
  useEffect(() => {
    if (state === 'idle') return;
    const timer = setTimeout(() => setState('idle'), copiedMs);
    return () => clearTimeout(timer);
  }, [state]);
  const copy = async () => setState((await copyText(text())) ? 'copied' : 'refused');
  return (
    <Button look={look} aria-label={state === 'idle' ? label : undefined} onClick={() => void copy()}>
      {state === 'copied' ? <Check {...smallIcon} /> : <Copy {...smallIcon} />}
      <span aria-live="polite" className={state === 'copied' ? 'text-held' : undefined}>
        {state === 'idle' ? children : state === 'copied' ? 'Copied' : 'Not copied'}
      </span>
    </Button>
  );
}
