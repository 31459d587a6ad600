'use client';
/** Replaces the question for a member of the cohort, and links to the next step. */
import { useEffect, useRef } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function Joined({ name, message }: { name: string; message: string }) {
  // The button that had the focus is gone.
  const told = useRef<HTMLParagraphElement>(null);
  useEffect(() => told.current?.focus(), []);
  return (
    <>
      <h1 className="wrap-anywhere">
        <bdi>{visibleText(name)}</bdi>
      </h1>
      <p ref={told} tabIndex={-1} role="status" className="mt-1 mb-4 wrap-anywhere text-ink-2 outline-none">
        {visibleText(message)}
      </p>
      <p className="flex flex-wrap gap-2">
        <Link href="/" className={buttonClass({ look: 'primary' })}>
          Go to katas
        </Link>
        <Link href="/settings" className={buttonClass()}>
          Who sees your work
        </Link>
      </p>
    </>
  );
}
