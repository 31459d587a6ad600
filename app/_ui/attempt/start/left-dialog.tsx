'use client';
/** Shows a text that this browser kept beside its attempt's final draft, for reading and copying. */
import { Copy } from 'lucide-react';
import { useId, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { DiffEditor } from '#ui/editor/diff-editor.tsx';
import { proseText } from '#ui/prose/flat-prose.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { Moment } from '#ui/time/moment.tsx';
import type { Left } from './use-left-behind.ts';

const partNames = { code: 'Code', prose: 'Prose' };
type Part = keyof typeof partNames;

export function LeftDialog({ left, name, onClose }: { left: Left; name: string; onClose(): void }) {
  const id = useId();
  const content = left.shown;
  const last = left.known.kind === 'missing' ? left.known.last : null;
  const texts: Record<Part, { left: string; right: string }> = {
    code: { left: last?.source ?? '', right: content.source },
    prose: { left: proseText(last?.prose ?? null), right: proseText(content.prose) },
  };
  const parts = (['code', 'prose'] as const).filter((part) => texts[part].right !== '');
  const [shown, setShown] = useState<Part>(parts[0] ?? 'code');
  const [copied, setCopied] = useState<'copied' | 'refused' | null>(null);
  const copy = async () => {
    // Without HTTPS, browsers give pages no clipboard at all.
    const done = await Promise.resolve(navigator.clipboard?.writeText(texts[shown].right).then(() => true)).catch(
      () => false,
    );
    setCopied(done ? 'copied' : 'refused');
  };
  return (
    <Modal label={{ id }} onClose={onClose} className="h-[min(52rem,92dvh)] w-[min(80rem,96vw)]">
      <div className="flex h-full flex-col p-5">
        <h2 id={id}>Kept in this browser: {name}</h2>
        <div className="mt-3 flex flex-wrap items-center gap-x-3 gap-y-2 text-12 text-ink-3">
          <span className="grow">
            Written <Moment ms={left.copy.changedAt} />.{' '}
            {last === null
              ? 'The server has no saved version to compare it with.'
              : 'The attempt’s last saved version is on the left, or marked −.'}
          </span>
          {parts.length > 1 && (
            <span className="segmented" role="group" aria-label="Content to show">
              {parts.map((part) => (
                <button key={part} type="button" aria-pressed={shown === part} onClick={() => setShown(part)}>
                  {partNames[part]}
                </button>
              ))}
            </span>
          )}
        </div>
        <div className="mt-2 flex min-h-0 flex-1 border border-line">
          <DiffEditor
            key={shown}
            options={{
              ...texts[shown],
              language: (shown === 'code' ? content.language : null) ?? 'markdown',
              editable: false,
            }}
          />
        </div>
        <p className="mt-4 flex flex-wrap items-center gap-2">
          <Button onClick={() => void copy()}>
            <Copy {...smallIcon} />
            {parts.length > 1 ? `Copy ${shown}` : 'Copy text'}
          </Button>
          <Button look="primary" data-first-focus onClick={onClose}>
            Close
          </Button>
          <span role="status" className="text-12 text-ink-2">
            {copied === 'copied' && 'Copied.'}
            {copied === 'refused' && 'Couldn’t copy. Select the text and copy it manually.'}
          </span>
        </p>
      </div>
    </Modal>
  );
}
