'use client';
/**
 * Reports at once that two editors have changed a draft, and compares and merges on request. The version that is not
 * chosen stays in the history.
 */
import { useId, useState } from 'react';
import { counted } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { contentIn } from '#ui/draft/unsaved-languages.ts';
import type { EditorDraft } from '#ui/draft/use-draft.ts';
import type { CopiedTexts } from '#ui/exam/copied-texts.ts';
import { compareLines } from '#ui/text/line-difference.ts';
import { LocalTime } from '#ui/time/local-time.tsx';
import { MergeView } from './merge-view.tsx';

interface DivergedDialogProps {
  theirs: ServerDraft;
  draft: EditorDraft;
  copied: CopiedTexts | null;
}

export function DivergedDialog({ theirs, draft, copied }: DivergedDialogProps) {
  const mine = contentIn(draft.work);
  const id = useId();
  const [comparing, setComparing] = useState(false);
  const [taking, setTaking] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [lines] = useState(() => compareLines(theirs.content.source, mine.source).edited);
  const take = async () => {
    setTaking(true);
    setRefusal(await draft.takeTheirs());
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
        <h2 id={id}>Your code was changed elsewhere</h2>
        <p className="mt-2 text-ink-2">
          Another tab saved revision {theirs.revision} at <LocalTime ms={theirs.savedAt} />
          {lines > 0 && `, and this tab differs by ${counted(lines, 'line')}`}. Whichever version you keep, the other
          stays in the attempt’s history.
        </p>
        <RefusalNote message={refusal} className="mt-3" />
        {comparing ? (
          <MergeView
            key={theirs.revision}
            theirs={theirs.content}
            mine={mine}
            copied={copied}
            taking={taking}
            onKeep={draft.keepMerged}
            onTakeTheirs={() => void take()}
          />
        ) : (
          <p className="mt-4 flex flex-wrap gap-2">
            <Button look="primary" data-first-focus onClick={() => setComparing(true)}>
              Compare and merge
            </Button>
            <Button disabled={taking} onClick={() => draft.keepMerged(mine)}>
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
