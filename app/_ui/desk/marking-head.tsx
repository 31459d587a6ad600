'use client';
/** The notices above a desk on which someone marks a text: save problems, restored changes, and a closed draft. */
import type { ComponentProps } from 'react';
import { OfflineBar } from '../draft/offline-bar.tsx';
import { LeisureNotes } from '../prose/leisure-notes.tsx';

export function MarkingHead(props: ComponentProps<typeof LeisureNotes>) {
  return (
    <>
      <OfflineBar kept={props.work.draft.kept} />
      <div className="px-4 has-[.note]:pb-4">
        <LeisureNotes {...props} />
      </div>
    </>
  );
}
