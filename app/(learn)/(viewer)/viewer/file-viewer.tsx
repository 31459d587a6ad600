'use client';
/** Takes a verdict's file, chosen or dropped, and opens its counterexample. Going back leads to the choice again. */
import { useSearchParams } from 'next/navigation';
import { type DragEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { focusMain } from '#ui/browser/use-arrival-focus.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Viewer } from '#ui/execution/viewer/viewer.tsx';
import { type Opened, readVerdictFile } from './read-verdict-file.ts';

const crumbs = [{ title: 'Open another verdict', href: '/viewer' }];

export function FileViewer({ topBar }: { topBar: ReactNode }) {
  const [{ opened, count }, setFile] = useState<{ opened?: Opened; count: number }>({ count: 0 });
  const isOpen = useSearchParams().has('open');

  async function open(file: File | undefined): Promise<void> {
    if (!file) return;
    const read = await readVerdictFile(file);
    setFile({ opened: read, count: count + 1 });
    if (read.kind === 'opened' && !isOpen) window.history.pushState(null, '', '?open');
  }
  function drop(event: DragEvent): void {
    event.preventDefault();
    void open(event.dataTransfer.files[0]);
  }

  const shown = isOpen && opened?.kind === 'opened' ? opened : undefined;
  useEffect(() => {
    if (shown) focusMain();
  }, [shown]);
  return (
    <div className="contents" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      {shown ? (
        <Viewer key={count} {...shown} steerable={false} isAuthor={false} crumbs={crumbs} at={null} path={null} />
      ) : (
        <>
          {topBar}
          <Choice refusal={opened?.kind === 'refused' ? opened.message : null} onChoose={(file) => void open(file)} />
        </>
      )}
    </div>
  );
}

function Choice({ refusal, onChoose }: { refusal: string | null; onChoose(file: File | undefined): void }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <div className="mx-auto max-w-[30rem]">
        <h1>Step through a verdict</h1>
        <p className="mt-1 mb-5 text-ink-2">
          In <Link href="/help/terminal">a working folder</Link>, <code translate="no">grade</code> saves each
          counterexample as <code translate="no">verdict.json</code>. Choose that file, or drop it here. It stays in
          your browser.
        </p>
        <input
          ref={input}
          type="file"
          hidden
          onChange={({ target }) => {
            onChoose(target.files?.[0]);
            // Otherwise choosing the next verdict, which has the same name, would be no change.
            target.value = '';
          }}
        />
        <Button look="primary" onClick={() => input.current?.click()}>
          Choose a file
        </Button>
        <RefusalNote message={refusal} className="mt-4" />
      </div>
    </main>
  );
}
