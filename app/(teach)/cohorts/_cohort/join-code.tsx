'use client';
/** The join code, large enough to read from the back of a room, and its link. */
import { Check, Copy } from 'lucide-react';
import { copyText } from '#ui/browser/copy-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { useBriefOutcome } from '#ui/controls/use-brief-outcome.ts';
import { smallIcon } from '#ui/signs/icon.ts';

/** `link`: a path on this site, with the code in its stored form. */
export function JoinCode({ code, link }: { code: string; link: string }) {
  const [outcome, setOutcome] = useBriefOutcome<'copied' | 'refused'>();
  const copy = async (text: string) => setOutcome((await copyText(text)) ? 'copied' : 'refused');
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
        <Button onClick={() => void copy(code)}>
          <Copy {...smallIcon} /> Copy code
        </Button>
        <Button onClick={() => void copy(new URL(link, window.location.href).href)}>
          <Copy {...smallIcon} /> Copy link
        </Button>
        <span role="status" className="text-12 text-ink-2">
          {outcome === 'refused' && 'Your browser blocked copying.'}
          {outcome === 'copied' && (
            <span className="status text-held">
              <Check {...smallIcon} /> Copied
            </span>
          )}
        </span>
      </p>
    </>
  );
}
