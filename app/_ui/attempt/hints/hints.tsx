'use client';
/**
 * Hints, opened in order or straight from a broken rule. During an attempt each one is recorded, and the page says so
 * beforehand.
 */
import { useImperativeHandle, useState, type ReactNode, type Ref } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#ui/controls/button.tsx';
import { anchorOf } from '#ui/prompt/place.ts';
import type { HintNotes } from './use-hint-notes.ts';

export interface HintsHandle {
  /** Opens this hint alone, and renders it before it returns. Ignores a number that no hint has. */
  open(hint: number): void;
}

interface HintsProps {
  hints: readonly ReactNode[];
  /** Null if no attempt is open. */
  note: HintNotes | null;
  ref?: Ref<HintsHandle>;
}

export function Hints({ hints, note, ref }: HintsProps) {
  const [pressed, setPressed] = useState<readonly number[]>([]);
  const numbers = hints.map((_, index) => index + 1);
  const opened = numbers.filter((hint) => pressed.includes(hint) || note?.opened.includes(hint));
  const closed = numbers.filter((hint) => !opened.includes(hint));
  const [next] = closed;
  const open = (hint: number) => {
    if (!closed.includes(hint)) return;
    setPressed([...pressed, hint]);
    note?.open(hint);
  };
  useImperativeHandle(ref, () => ({ open: (hint) => flushSync(() => open(hint)) }));
  return (
    <>
      <ol aria-live="polite">
        {opened.map((hint) => (
          <li key={hint} className="mb-4 border-b border-line pb-4">
            <div id={anchorOf({ kind: 'hint', hint })}>
              <h2 className="mb-2 text-12 font-normal text-ink-3">
                Hint {hint} of {hints.length}
              </h2>
              <div className="prose prose-close wrap-break-word">{hints[hint - 1]}</div>
            </div>
          </li>
        ))}
      </ol>
      {next === undefined ? (
        <p className="text-13 text-ink-3">No more hints.</p>
      ) : (
        <Button onClick={() => open(next)}>
          Show hint {next} of {hints.length}
        </Button>
      )}
      <p className="mt-3 text-12 text-ink-3">
        {note
          ? `Hints you open are recorded with the attempt, but never scored.${opened.length > 0 ? ` Used so far: ${opened.length}.` : ''}`
          : 'Hints are only recorded during an attempt.'}
      </p>
    </>
  );
}
