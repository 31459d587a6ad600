'use client';
/** Archives or restores a cohort. The dialog opens only once it can say what that does to the grades. */
import { useState } from 'react';
import { archiveCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { checkArchiving } from '#server/summaries/gradebook/actions.ts';
import type { ArchivePreview, RestorePreview } from '#server/summaries/gradebook/caveats.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSending } from '../_forms/use-sending.tsx';
import { IfArchived, IfRestored } from './archive-consequences.tsx';

const lost = 'Couldn’t check the grades. Reload the page and try again.';

export function ArchiveCohort({ cohort, archived }: { cohort: string; archived: boolean }) {
  const [preview, setPreview] = useState<ArchivePreview | RestorePreview | null>(null);
  const { send, pending, refusal } = useSending({ lost });
  const verb = archived ? 'Restore' : 'Archive';
  const fields = { cohort, archived: archived ? 'no' : 'yes' } as const;
  return (
    <>
      <Button aria-disabled={pending} onClick={() => send(() => checkArchiving(fields), setPreview)}>
        {archived ? 'Restore cohort' : 'Archive cohort'}
      </Button>
      <RefusalNote message={refusal} className="w-full" />
      {preview && (
        <Question
          question={`${verb} this cohort?`}
          yes={verb}
          action={archiveCohortByForm}
          fields={fields}
          onClose={() => setPreview(null)}
        >
          {preview.kind === 'archive' ? <IfArchived cohort={cohort} {...preview} /> : <IfRestored {...preview} />}
        </Question>
      )}
    </>
  );
}
