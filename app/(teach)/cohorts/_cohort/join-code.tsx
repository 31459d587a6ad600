'use client';
/** The join code, large enough to read from the back of a room, and its link. */
import { Check, Copy } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

/** How long "Copied" shows. */
const copiedMs = 2500;

/** `link`: a path on this site, with the code in its stored form. */
export function JoinCode({ code, link }: { code: string; link: string }) {
  const [copied, setCopied] = useState<'code' | 'link' | 'refused' | null>(null);
  useEffect(() => {
    if (copied === null) return;
    const timer = setTimeout(() => setCopied(null), copiedMs);
    return () => clearTimeout(timer);
  }, [copied]);
  const copy = (what: 'code' | 'link') => async () => {
    const text = what === 'code' ? code : new URL(link, window.location.href).href;
    // Without HTTPS, browsers give pages no clipboard API.
    const done = await Promise.resolve(navigator.clipboard?.writeText(text).then(() => true)).catch(() => false);
    setCopied(done ? what : 'refused');
  };
  return (
    <>
      <p className="font-mono text-36 leading-tight tracking-wide select-all" data-join-code translate="no">
        {code}
      </p>
      <p className="mt-2 text-13 wrap-anywhere">
        <a href={link} translate="no">
          {link}
        </a>
      </p>
      <p className="mt-3 flex flex-wrap items-center gap-2">
        <Button onClick={() => void copy('code')()}>
          <Copy {...smallIcon} /> Copy code
        </Button>
        <Button onClick={() => void copy('link')()}>
          <Copy {...smallIcon} /> Copy link
        </Button>
        <span role="status" className="text-12 text-ink-2">
          {copied === 'refused' ? (
            'Your browser blocked copying.'
          ) : copied ? (
            <span className="status text-held">
              <Check {...smallIcon} /> Copied
            </span>
          ) : null}
        </span>
      </p>
    </>
  );
}
