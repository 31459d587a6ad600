'use client';
/**
 * The concurrent pairs that the submission returned, folded because there are hundreds. Pointing at one marks both of
 * its events, and says how they really relate.
 */
import { useId, useMemo, useState, type KeyboardEvent } from 'react';
import { counted } from '#contract/text/counted.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { causality } from '../story/happened-before.ts';
import { pairInWords } from './pair-in-words.ts';

export type Pair = readonly [number, number];

interface ConcurrentPairsProps {
  trace: Trace;
  pairs: readonly Pair[];
  onPoint(pair: Pair | null): void;
}

/** Nobody reads a longer list. */
const shownMax = 1300;

export function ConcurrentPairs({ trace, pairs, onPoint }: ConcurrentPairsProps) {
  const id = useId();
  const [at, setAt] = useState<number | null>(null);
  const shown = pairs.slice(0, shownMax);
  const direct = useMemo(() => causality(trace), [trace]);
  const pointed = shown[at ?? -1];
  const point = (index: number | null) => {
    setAt(index);
    onPoint(index === null ? null : (shown[index] ?? null));
    if (index !== null) document.getElementById(`${id}-${index}`)?.scrollIntoView({ block: 'nearest' });
  };
  const step = (event: KeyboardEvent) => {
    const goal = { ArrowRight: (at ?? -1) + 1, ArrowLeft: (at ?? 1) - 1, Home: 0, End: shown.length - 1 }[event.key];
    if (goal === undefined || shown[goal] === undefined) return;
    event.preventDefault();
    point(goal);
  };
  const title = `${counted(pairs.length, 'concurrent pair')} returned by your code`;
  return (
    <Fold title={title}>
      <p className="min-h-16 text-13 text-ink-2" role="status">
        {pointed ? pairInWords(trace, direct, ...pointed) : 'Point at a pair to see whether it really is concurrent.'}
      </p>
      {pairs.length > 0 && (
        <div
          className="pairs font-mono"
          role="listbox"
          tabIndex={0}
          aria-label={title}
          aria-activedescendant={at === null ? undefined : `${id}-${at}`}
          onKeyDown={step}
          onFocus={() => at === null && point(0)}
          onBlur={() => point(null)}
          onPointerLeave={() => point(null)}
          translate="no"
        >
          {shown.map(([i, j], index) => (
            <span
              key={index}
              id={`${id}-${index}`}
              role="option"
              aria-selected={index === at}
              aria-label={`${i}, ${j}`}
              onPointerEnter={() => (setAt(index), onPoint([i, j]))}
            >
              {i} ∥ {j}
            </span>
          ))}
        </div>
      )}
      {pairs.length > shownMax && (
        <p className="text-12 text-ink-3">and {counted(pairs.length - shownMax, 'more pair')}</p>
      )}
    </Fold>
  );
}
