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
  const [pressed, open] = usePressed({ hints, note, ref });
  const numbers = hints.map((_, index) => index + 1);
  const opened = numbers.filter((hint) => pressed.includes(hint) || note?.opened.includes(hint));
  const next = numbers.find((hint) => !opened.includes(hint));
  return (
    <>
      <OpenedHints hints={hints} opened={opened} />
      {next === undefined ? (
        <p className="text-13 text-ink-3">No more hints.</p>
      ) : (
        <Button onClick={() => open(next)}>
          Show hint {next} of {hints.length}
        </Button>
      )}
      <p className="mt-3 text-12 text-ink-3">
        {note
          ? `${recorded}${opened.length > 0 ? ` Used so far: ${opened.length}.` : ''}`
          : 'Hints are only recorded during an attempt.'}
      </p>
    </>
  );
}

const recorded = 'Hints you open are recorded with the attempt, but never scored.';

interface StepHintsProps extends HintsProps {
  /** The step's own hint. The others follow it. */
  first: number;
  /** Whether to say that hints are recorded before one is open. A lesson does so only at its first step. */
  warns: boolean;
  /** Further help, once a hint has not been enough. */
  children: ReactNode;
}

/** Shows only the hints that the learner asks for at this step, so give each step a key. */
export function StepHints({ hints, note, ref, first, warns, children }: StepHintsProps) {
  const [opened, open] = usePressed({ hints, note, ref });
  if (hints.length === 0) return null;
  const next = hints.map((_, index) => ((first - 1 + index) % hints.length) + 1).find((hint) => !opened.includes(hint));
  return (
    <>
      <OpenedHints hints={hints} opened={opened} />
      {next !== undefined && (
        <Button title={recorded} onClick={() => open(next)}>
          {opened.length === 0 ? 'Show a hint' : 'Show another hint'}
        </Button>
      )}
      {(warns || opened.length > 0) && <p className="mt-3 text-12 text-ink-3">{recorded}</p>}
      {opened.length > 0 && children}
    </>
  );
}

function usePressed({ hints, note, ref }: HintsProps): [readonly number[], (hint: number) => void] {
  const [pressed, setPressed] = useState<readonly number[]>([]);
  const open = (hint: number) => {
    if (hint > hints.length || pressed.includes(hint)) return;
    setPressed([...pressed, hint]);
    if (!note?.opened.includes(hint)) note?.open(hint);
  };
  useImperativeHandle(ref, () => ({ open: (hint) => flushSync(() => open(hint)) }));
  return [pressed, open];
}

function OpenedHints({ hints, opened }: { hints: HintsProps['hints']; opened: readonly number[] }) {
  return (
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
  );
}
