'use client';
/** Notices above a standalone draft: that changes were restored, or that the draft is closed. */
import { useEffect, useRef, type ReactNode } from 'react';
import { buttonClass } from '#ui/controls/button.tsx';
import type { StandaloneDraft } from './use-standalone-draft.ts';

interface StandaloneNotesProps {
  work: StandaloneDraft;
  /** The page that shows the writing's status. */
  to: string;
  /** Why the draft is closed. The default says that it was submitted. */
  why?: string;
  /** Parts of the draft that appear nowhere else, shown once it is closed. */
  children?: ReactNode;
}

export function StandaloneNotes({
  work,
  to,
  why = 'This has already been submitted.',
  children,
}: StandaloneNotesProps) {
  const { sync } = work.draft;
  const over = sync.kind === 'ended';
  const note = useRef<HTMLDivElement>(null);
  // Someone typing further down would otherwise carry on in vain.
  useEffect(() => {
    if (over) note.current?.scrollIntoView({ block: 'nearest' });
  }, [over]);
  return (
    <div aria-live="polite">
      {over && (
        <div ref={note} className="note note-ochre mt-4 flex-wrap items-center" data-over>
          <span className="grow">
            <b>{why}</b>{' '}
            {sync.unsaved && 'Your later changes weren’t included. They’re kept in this browser and shown below.'}
          </span>
          {/* A plain link, so that the browser loads a fresh page rather than a cached one. */}
          <a className={buttonClass({ look: 'primary' })} href={to}>
            View status
          </a>
          {sync.unsaved && children}
        </div>
      )}
      {work.draft.recovered && !over && (
        <p className="note mt-4">Restored unsaved changes from this browser. They appear below.</p>
      )}
    </div>
  );
}
