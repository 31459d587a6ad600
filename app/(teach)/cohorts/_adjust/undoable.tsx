'use client';
/**
 * An adjustment or a stored excuse, with its Undo button. It asks first, in place, because it may be in a dialog
 * already. Afterwards the section around it takes the focus.
 */
import { useRouter } from 'next/navigation';
import { useRef, useState, type ReactNode } from 'react';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { counted } from '#contract/text/counted.ts';
import { undoAdjustments, undoExcuse } from '#server/summaries/adjustment/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSending } from '../_forms/use-sending.tsx';
import { reveal } from './reveal.ts';

export type UndoTarget = AssignmentKey & ({ adjustments: string[] } | { account: string });

interface UndoableProps {
  /** Tells the Undo buttons apart, for screen readers. */
  name: string;
  target: UndoTarget;
  onUndone?: () => Promise<void>;
  children: ReactNode;
}

export function Undoable({ name, target, onUndone, children }: UndoableProps) {
  const router = useRouter();
  const row = useRef<HTMLDivElement>(null);
  const [asking, setAsking] = useState(false);
  const { send, pending, refusal } = useSending();
  const count = 'account' in target ? 1 : target.adjustments.length;
  const label = asking ? 'Keep' : 'Undo';
  const undo = () => ('account' in target ? undoExcuse(target) : undoAdjustments(target));
  const finish = async () => {
    row.current?.closest('section')?.focus({ preventScroll: true });
    await onUndone?.();
    router.refresh();
  };
  return (
    <div ref={row}>
      <div className="flex items-start gap-2">
        <div className="min-w-0 grow wrap-anywhere">{children}</div>
        <Button
          look="ghost"
          className="relative -my-0.5 h-6 flex-none px-2 text-12 text-ai after:absolute after:inset-x-0 after:-inset-y-2.5 print:hidden"
          aria-label={`${label}: ${name}`}
          aria-expanded={asking}
          onClick={() => setAsking(!asking)}
        >
          {label}
        </Button>
      </div>
      {asking && (
        <div ref={reveal} className="mt-2 scroll-mb-4 print:hidden">
          <Button aria-disabled={pending} onClick={() => send(undo, finish)}>
            Yes, undo it{count > 1 && ` for ${counted(count, 'learner')}`}
          </Button>
          <RefusalNote ref={reveal} message={refusal} className="mt-2" />
        </div>
      )}
    </div>
  );
}
