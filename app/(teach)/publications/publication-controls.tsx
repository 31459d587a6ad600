'use client';
/** Uploads, removes and restores one report, and says what happened. */
import { useRouter } from 'next/navigation';
import { useRef, useState, useTransition } from 'react';
import { refused } from '#contract/text/refused.ts';
import { fileLimitBytes, fileTooLarge } from '#contract/text/saved-report.ts';
import { removePublication, undoPublication } from '#server/work/publication/actions.ts';
import type { PublicationRow } from '#server/work/publication/queries.ts';
import type { Uploaded } from '#server/work/publication/upload.ts';
import { Button } from '#ui/controls/button.tsx';
import { DoubtDialog } from './doubt-dialog.tsx';

/** Uploads a saved report. Rejects if the site does not answer. */
async function sendFile(incident: string, file: File, confirmed: boolean): Promise<Uploaded> {
  if (file.size > fileLimitBytes) return fileTooLarge;
  const query = new URLSearchParams({ name: file.name, confirmed: String(confirmed) });
  const response = await fetch(`/api/publications/${incident}?${query}`, { method: 'POST', body: file });
  if (response.status === 413)
    return refused(
      'The file is too large for the proxy in front of this site. Save the page as “Webpage, Complete” and upload only the .html file, or raise the proxy’s limit.',
    );
  if (response.status >= 500) throw new Error(`The upload failed with status ${response.status}.`);
  return (await response.json()) as Uploaded;
}

const unanswered = refused('The server didn’t answer. Reload the page to see what is stored, then try again.');

export function PublicationControls({ title, row }: { title: string; row: PublicationRow }) {
  const { incident, stored, undoStep } = row;
  const router = useRouter();
  const chooser = useRef<HTMLInputElement>(null);
  const upload = useRef<HTMLButtonElement>(null);
  const [file, setFile] = useState<File | null>(null);
  const [outcome, setOutcome] = useState<Uploaded | null>(null);
  const [pending, startTransition] = useTransition();

  function run(request: () => Promise<Uploaded>): void {
    if (pending) return;
    setOutcome(null);
    // The other buttons may be gone afterwards.
    upload.current?.focus();
    startTransition(async () => {
      const answer = await request().catch(() => unanswered);
      startTransition(() => {
        setOutcome(answer);
        if (answer.kind === 'done') router.refresh();
      });
    });
  }

  function sendChosen(input: HTMLInputElement): void {
    const chosen = input.files?.[0];
    input.value = ''; // Otherwise, choosing the same file again would fire no event.
    if (chosen === undefined) return;
    setFile(chosen);
    run(() => sendFile(incident, chosen, false));
  }

  const labelled = (label: string) => ({
    children: label,
    'aria-label': `${label}: ${title}`,
    'aria-disabled': pending,
  });
  return (
    <>
      {/* It accepts any file, because the server names a wrong format and says what to do. */}
      <input ref={chooser} type="file" hidden onChange={(event) => sendChosen(event.target)} />
      <div className="flex flex-wrap gap-1">
        <Button
          ref={upload}
          {...labelled(stored ? 'Replace' : 'Upload')}
          onClick={() => pending || chooser.current?.click()}
        />
        {stored && (
          <Button look="ghost" {...labelled('Remove')} onClick={() => run(() => removePublication({ incident }))} />
        )}
        {undoStep !== null && (
          <Button
            look="ghost"
            {...labelled(stored ? 'Undo import' : 'Undo removal')}
            // A double click must not undo two steps.
            onClick={({ detail: clicks }) => clicks < 2 && run(() => undoPublication({ incident, step: undoStep }))}
          />
        )}
      </div>
      <span role="status" className={`hint wrap-anywhere ${outcome?.kind === 'refused' ? 'text-shu' : ''}`}>
        {pending ? 'Working' : outcome?.kind !== 'doubted' && outcome?.message}
      </span>
      {outcome?.kind === 'doubted' && file !== null && (
        <DoubtDialog
          title={title}
          doubted={outcome}
          onConfirm={() => run(() => sendFile(incident, file, true))}
          onClose={() => setOutcome(null)}
        />
      )}
    </>
  );
}
