'use client';
/** The join code, large enough to read from the back of a room, and its link. */
import { CopyButton } from '../_forms/copy-button.tsx';

/** `link`: a path on this site, with the code in its stored form. */
export function JoinCode({ code, link }: { code: string; link: string }) {
  return (
    <>
      <p className="font-mono text-36 leading-tight tracking-wide select-all" translate="no">
        {code}
      </p>
      <p className="mt-2 text-13 wrap-anywhere">
        <a href={link} translate="no">
          {link}
        </a>
      </p>
      <p className="mt-3 flex flex-wrap items-center gap-2">
        <CopyButton text={() => code}>Copy code</CopyButton>
        <CopyButton text={() => new URL(link, window.location.href).href}>Copy link</CopyButton>
      </p>
    </>
  );
}
