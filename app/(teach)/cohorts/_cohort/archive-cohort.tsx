'use client';
/** Archives or restores a cohort. The dialog opens only once it can say what that does to the grades. */
import { useState, useTransition } from 'react';
import { archiveCohortByForm } from '#server/cohorts/cohort/actions.ts';
import { checkArchiving } from '#server/summaries/gradebook/actions.ts';
import type { Previewed } from '#server/summaries/gradebook/preview-archiving.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import { Button } from '#ui/controls/button.tsx';
import { IfArchived, IfRestored } from './archive-consequences.tsx';

const unchecked: Previewed = { kind: 'refused', message: 'Couldn’t check the grades. Reload the page and try again.' };

export function ArchiveCohort({ cohort, archived }: { cohort: string; archived: boolean }) {
  const [preview, setPreview] = useState<Previewed | null>(null);
  const [checking, startChecking] = useTransition();
  const verb = archived ? 'Restore' : 'Archive';
  const fields = { cohort, archived: archived ? 'no' : 'yes' };
  function check() {
    if (!checking) startChecking(async () => setPreview(await checkArchiving(fields).catch(() => unchecked)));
  }
  return (
    <>
      <p className="mb-2 text-13 text-ink-2">
        {archived
          ? 'Restore the cohort to continue with the same people.'
          : 'Archive the cohort when the term is over.'}
      </p>
      <Button aria-disabled={checking} onClick={check}>
        {archived ? 'Restore cohort' : 'Archive cohort'}
      </Button>
      {preview?.kind === 'refused' && (
        <p role="alert" className="note note-shu mt-3">
          {preview.message}
        </p>
      )}
      {preview !== null && preview.kind !== 'refused' && (
        <Question
          question={`${verb} this cohort?`}
          yes={verb}
          action={archiveCohortByForm}
          fields={fields}
          onClose={() => setPreview(null)}
        >
          {preview.kind === 'archive' ? <IfArchived {...preview} /> : <IfRestored {...preview} />}
        </Question>
      )}
    </>
  );
}
