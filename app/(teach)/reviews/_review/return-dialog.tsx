'use client';
/** Asks for reasons before a writing is returned. They are part of the draft, so they survive closing the dialog. */
import { useId, type KeyboardEvent } from 'react';
import { counted } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { RemarkBox } from '../_remarks/remark-box.tsx';

interface ReturnDialogProps {
  reasons: string;
  /** How many remarks will be sent with the reasons. */
  remarks: number;
  sending: boolean;
  refusal: string | null;
  onChange(reasons: string): void;
  onReturn(): void;
  onClose(): void;
}

export function ReturnDialog({ reasons, remarks, sending, refusal, onChange, onReturn, onClose }: ReturnDialogProps) {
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
          The author will see these reasons{remarks > 0 && ` and your ${counted(remarks, 'remark')}`}, but not the key
          or your marks. They can then resubmit.
        </p>
        <RemarkBox
          data-first-focus
          className="plain-answer mt-3 max-h-[45dvh] text-16"
          aria-label="Reasons"
          aria-describedby={`${id}-told`}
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
