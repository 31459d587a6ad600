'use client';
/**
 * Reports at once that two editors have changed a draft, and compares and merges on request. The version that is not
 * chosen stays in the history.
 */
import { useId, useState } from 'react';
import { counted } from '#contract/text/counted.ts';
import { Button } from '../controls/button.tsx';
import { compareLines } from '../text/line-difference.ts';
import { Modal } from '../controls/modal.tsx';
import { LocalTime } from '../time/local-time.tsx';
import type { DraftContent, ServerDraft } from './draft-sync.ts';
import { MergeView } from './merge-view.tsx';
import { RefusalText } from '../controls/refusal-text.tsx';

interface DivergedDialogProps {
  theirs: ServerDraft;
  mine: DraftContent;
  pasteOff: boolean;
  /** Keeps this text over theirs. */
  onKeep(merged: DraftContent): void;
  /** Takes their version. Resolves to an error message, or null. */
  onTakeTheirs(): Promise<string | null>;
}

export function DivergedDialog({ theirs, mine, pasteOff, onKeep, onTakeTheirs }: DivergedDialogProps) {
  const id = useId();
  const [comparing, setComparing] = useState(false);
  const [taking, setTaking] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [lines] = useState(() => compareLines(theirs.content.source, mine.source).edited);
  const take = async () => {
    setTaking(true);
    setRefusal(await onTakeTheirs());
    setTaking(false);
  };
  return (
    // The dialog cannot be dismissed, because this editor saves nothing until the conflict is settled.
    <Modal
      label={{ id }}
      onClose={() => {}}
      className={comparing ? 'h-[min(52rem,92dvh)] w-[min(80rem,96vw)]' : 'w-[32rem]'}
    >
      <div className={`flex flex-col p-5 ${comparing ? 'h-full' : ''}`}>
        <h2 id={id}>This draft was changed elsewhere</h2>
        <p className="mt-2 text-ink-2">
          Another tab saved revision {theirs.revision} at <LocalTime ms={theirs.savedAt} />
          {lines > 0 && `, and this tab differs by ${counted(lines, 'line')}`}. Whichever version you keep, the other
          stays in the attempt’s history.
        </p>
        {refusal && (
          <p className="note note-ochre mt-3" role="alert">
            <RefusalText message={refusal} />
          </p>
        )}
        {comparing ? (
          <MergeView
            key={theirs.revision}
            theirs={theirs.content}
            mine={mine}
            pasteOff={pasteOff}
            taking={taking}
            onKeep={onKeep}
            onTakeTheirs={() => void take()}
          />
        ) : (
          <p className="mt-4 flex flex-wrap gap-2">
            <Button look="primary" data-first-focus onClick={() => setComparing(true)}>
              Compare and merge
            </Button>
            <Button disabled={taking} onClick={() => onKeep(mine)}>
              Keep this version
            </Button>
            <Button disabled={taking} onClick={() => void take()}>
              Use other version
            </Button>
          </p>
        )}
      </div>
    </Modal>
  );
}
