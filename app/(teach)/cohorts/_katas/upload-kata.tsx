'use client';
/** Takes a kata as a folder or a ZIP file, chosen or dropped, and leads to the kata's page. */
import { useRouter } from 'next/navigation';
import { useRef, useState, useTransition, type DragEvent, type ReactNode } from 'react';
import { fileBytesMax } from '#contract/folder/files.ts';
import { inMebibytes, pictureBytesMax } from '#contract/folder/pictures.ts';
import { archiveEntriesMax, archiveMebibytesMax, ownKataAddress, type Uploaded } from '#contract/folder/upload.ts';
import { grouped } from '#contract/text/counted.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { unreachable } from '../_forms/answered.ts';
import { chosenFile, sendArchive, sendDropped, sendFolder } from './send-kata.ts';

interface UploadKataProps {
  cohort: string;
  /** The kata whose page this is. */
  current?: string;
  /** It stands beside the buttons. */
  children?: ReactNode;
}

/** React's types lack this attribute, which all browsers have. */
const choosesFolder = { webkitdirectory: '' };

export function UploadKata({ cohort, current, children }: UploadKataProps) {
  const router = useRouter();
  const folder = useRef<HTMLInputElement>(null);
  const archive = useRef<HTMLInputElement>(null);
  const [outcome, setOutcome] = useState<Uploaded | null>(null);
  const [pending, startSending] = useTransition();

  function send(request: () => Promise<Uploaded>): void {
    if (pending) return;
    setOutcome(null);
    const sent = request().catch(() => unreachable);
    startSending(async () => {
      const uploaded = await sent;
      setOutcome(uploaded);
      if (!('slug' in uploaded)) return;
      startSending(() =>
        uploaded.slug === current ? router.refresh() : router.push(ownKataAddress(cohort, uploaded.slug)),
      );
    });
  }
  function sendChosen(input: HTMLInputElement, request: (files: File[]) => Promise<Uploaded>): void {
    const files = [...(input.files ?? [])];
    // Otherwise choosing the mended folder again would be no change.
    input.value = '';
    if (files.length > 0) send(() => request(files));
  }
  function drop(event: DragEvent): void {
    event.preventDefault();
    if (event.dataTransfer.types.includes('Files')) send(() => sendDropped(cohort, event.dataTransfer));
  }

  return (
    <div className="mt-4" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <input
        ref={folder}
        type="file"
        name="folder"
        hidden
        {...choosesFolder}
        onChange={({ target }) =>
          sendChosen(target, (files) =>
            sendFolder(
              cohort,
              files.map((file) => chosenFile(file)),
            ),
          )
        }
      />
      {/* It accepts any file, because the server names a wrong format and says what to do. */}
      <input
        ref={archive}
        type="file"
        name="archive"
        hidden
        onChange={({ target }) => sendChosen(target, ([file]) => sendArchive(cohort, file!))}
      />
      <div className="flex flex-wrap items-center gap-2 text-13">
        <Button aria-disabled={pending} onClick={() => pending || folder.current?.click()}>
          Upload a folder
        </Button>
        <Button aria-disabled={pending} onClick={() => pending || archive.current?.click()}>
          Upload a ZIP file
        </Button>
        {children}
        <span role="status" className="text-ink-2">
          {pending
            ? 'Uploading'
            : outcome?.kind === 'unchanged' && 'These are the files of the newest version, so nothing changed.'}
        </span>
      </div>
      <p className="mt-2 text-12 text-ink-3">
        Or drop either here. Each of the kata’s files may have {fileBytesMax / 1024} KiB, a picture{' '}
        {inMebibytes(pictureBytesMax)}, and a ZIP file {archiveMebibytesMax} MiB and {grouped(archiveEntriesMax)}{' '}
        entries.
      </p>
      <RefusalNote message={outcome?.kind === 'refused' ? outcome.message : null} className="mt-3" />
      {outcome?.kind !== 'refused' &&
        outcome?.notes?.map((note, index) => (
          <p key={index} className="mt-2 text-13 whitespace-pre-wrap text-ink-2 wrap-anywhere">
            {visibleText(note)}
          </p>
        ))}
      {outcome?.kind === 'problems' && (
        <div role="alert" className="note note-ochre mt-3 grid gap-1">
          <p className="font-medium">Nothing was uploaded.</p>
          {outcome.problems.map((problem, index) => (
            <p key={index} className="whitespace-pre-wrap wrap-anywhere">
              {visibleText(problem)}
            </p>
          ))}
        </div>
      )}
    </div>
  );
}
