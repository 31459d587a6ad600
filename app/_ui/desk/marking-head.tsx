'use client';
/** The notices above a desk on which someone marks a text: save problems, restored changes, and a closed draft. */
import type { ComponentProps } from 'react';
import { StandaloneNotes } from '../prose/drafting/standalone-notes.tsx';
import { OfflineBar } from './offline-bar.tsx';

export function MarkingHead(props: ComponentProps<typeof StandaloneNotes>) {
  return (
    <>
      <OfflineBar draft={props.work.draft} />
      <div className="px-4 has-[.note]:pb-4">
        <StandaloneNotes {...props} />
      </div>
    </>
  );
}
