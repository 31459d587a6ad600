'use client';
/** Asks for reasons before a writing is returned. They are part of the draft, so they survive closing the dialog. */
import { useId, type KeyboardEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { writingNoun } from '#contract/text/writing-noun.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import type { ReturnCost } from '#server/work/review/return-costs.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { RemarkBox } from '../_remarks/remark-box.tsx';

interface ReturnDialogProps {
  kind: WritingKind;
  costs: readonly ReturnCost[];
  reasons: string;
  /** How many remarks will be sent with the reasons. */
  remarks: number;
  sending: boolean;
  refusal: string | null;
  onChange(reasons: string): void;
  onReturn(): void;
  onClose(): void;
}

export function ReturnDialog({
  kind,
  costs,
  reasons,
  remarks,
  sending,
  refusal,
  onChange,
  onReturn,
  onClose,
}: ReturnDialogProps) {
  const id = useId();
  const onKeyDown = (event: KeyboardEvent) => {
    if (!isShortcut(event.nativeEvent, 'Ctrl+Enter')) return;
    event.preventDefault();
    onReturn();
  };
  return (
    <Modal label={{ id }} onClose={onClose} className="mt-[10dvh] max-h-[85dvh] w-[36rem]">
      <div className="p-5">
        <h2 id={id}>Return with reasons</h2>
        <p className="mt-2 text-ink-2" id={`${id}-told`}>
          The author will see these reasons{remarks > 0 && ` and your ${counted(remarks, 'remark')}`}
          {kind !== 'explanation' && ', with your marks'}. They can then resubmit.
        </p>
        <Costs id={`${id}-costs`} kind={kind} costs={costs} />
        <RemarkBox
          data-first-focus
          className="plain-answer mt-3 max-h-[45dvh] text-16"
          aria-label="Reasons"
          aria-describedby={`${id}-told ${id}-costs`}
          value={reasons}
          readOnly={sending}
          onChange={onChange}
          onKeyDown={onKeyDown}
        />
        <RefusalNote message={refusal} className="mt-3" />
        <p className="mt-4 flex flex-wrap gap-2">
          <Button look="primary" disabled={sending} onClick={onReturn}>
            {sending ? 'Returning' : 'Return work'} <kbd translate="no">Ctrl ↵</kbd>
          </Button>
          <Button onClick={onClose}>Cancel</Button>
        </p>
      </div>
    </Modal>
  );
}

function Costs({ id, kind, costs }: Pick<ReturnDialogProps, 'kind' | 'costs'> & { id: string }) {
  const until = kind === 'argument' ? 'they submit a new one' : 'a new version is accepted';
  // A sentence holds points back only in assignments from earlier versions.
  const mayCost = costs.some(({ before, after, outOf }) => after < (kind === 'explanation' ? before : outOf));
  return (
    <p className="mt-2 wrap-anywhere text-ink-2" id={id}>
      {costs.length === 0
        ? 'No points in your cohort depend on this text.'
        : mayCost && `A returned ${writingNoun(kind)} earns no points until ${until}.`}
      {costs
        .filter(({ byMarks, outOf }) => !byMarks || outOf > 0)
        .map(({ cohort, before, after, outOf }, index) => (
          <span key={index}>
            {' '}
            In “<bdi>{visibleText(cohort)}</bdi>”, their points for this kata{' '}
            {after < before ? (
              <b className="text-ink">
                fall from {before} to {after}
              </b>
            ) : (
              `stay at ${before} of ${outOf}`
            )}
            .
          </span>
        ))}
      {costs.some(({ byMarks }) => byMarks) &&
        ' With partial credit, it earns your marks until a new version is marked.'}
    </p>
  );
}
