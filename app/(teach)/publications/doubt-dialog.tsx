/** Shows what a doubtful file holds, and asks whether to store it. */
import type { Doubted } from '#domain/publication/keep-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';

interface DoubtDialogProps {
  /** The incident's title. */
  title: string;
  doubted: Doubted;
  onConfirm: () => void;
  onClose: () => void;
}

export function DoubtDialog({ title, doubted, onConfirm, onClose }: DoubtDialogProps) {
  const { doubts, offered, opening, stored } = doubted;
  const facts = { Report: title, 'Stored now': stored ?? 'nothing', 'This file': offered, 'It begins': opening };
  const question = stored === null ? 'Store this text?' : 'Replace the stored text?';
  return (
    <Dialog title={question} onClose={onClose} className="w-[36rem]">
      <div className="mt-3 grid gap-3 text-14 wrap-anywhere">
        {doubts.map(({ kind, message }) => (
          <p key={kind}>{message}</p>
        ))}
        <dl className="grid gap-1.5 border-y border-line py-3 text-13">
          {Object.entries(facts).map(([name, value]) => (
            <div key={name} className="grid grid-cols-[5.5rem_1fr]">
              <dt className="text-ink-2">{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <p className="flex flex-wrap gap-2">
          <Button look="primary" onClick={onConfirm}>
            {stored === null ? 'Store anyway' : 'Replace anyway'}
          </Button>
          <Button data-first-focus onClick={onClose}>
            Cancel
          </Button>
        </p>
      </div>
    </Dialog>
  );
}
