'use client';
/** Reads this browser's copies of ended attempts, and compares them with the server's work. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { Prose } from '#contract/attempt/draft.ts';
import { copyStorage, restoreCopies } from '#ui/draft/copy-storage.ts';
import type { DraftContent } from '#ui/draft/draft-sync.ts';
import { newTabName } from '#ui/draft/living-tabs.ts';
import { unsavedTexts } from '#ui/draft/local-copy.ts';
import { dropLeft, handOver, listLeft, type LeftCopy, type OverAttempt } from './left-behind.ts';

/** Mirrors the type in app/_server/work/attempt/requests.ts. */
type CopyKnown =
  | { kind: 'held' }
  | { kind: 'missing'; last: { source: string; prose: Prose | null } | null }
  | { kind: 'hidden' }
  | { kind: 'refused' };

export type CompareCopy = (copy: { attempt: string; source: string; prose: Prose | null }) => Promise<CopyKnown>;

export interface Left extends LeftCopy {
  /** The first of its texts that the server lacks. */
  shown: DraftContent;
  /** The server's last text for that attempt, if it has answered. */
  known: Extract<CopyKnown, { kind: 'missing' | 'refused' }>;
}

/** Events after which the copies, or the right to see them, may have changed. */
const wakes = [
  ['visibilitychange', () => document],
  ['pageshow', () => window],
  ['online', () => window],
  ['storage', () => window],
] as const;

export function useLeftBehind(account: string, attempts: readonly OverAttempt[], compare: CompareCopy) {
  const [lefts, setLefts] = useState<readonly Left[]>([]);
  /** The one that the next attempt begins with. */
  const [chosen, choose] = useState<Left | null>(null);
  const settings = useRef({ attempts, compare });
  useEffect(() => {
    settings.current = { attempts, compare };
  });
  const read = useCallback(async () => {
    const living = await restoreCopies();
    const shelf = { storage: copyStorage(), account };
    const found: Left[] = [];
    for (const left of listLeft(shelf, settings.current.attempts, living)) {
      let missing: Left | null = null;
      for (const shown of unsavedTexts(left.copy)) {
        const { source, prose } = shown;
        const known = await settings.current
          .compare({ attempt: left.attempt, source, prose })
          .catch(() => ({ kind: 'refused' as const }));
        if (known.kind === 'hidden') return setLefts([]);
        if (known.kind !== 'held') missing ??= { ...left, shown, known };
      }
      if (missing) found.push(missing);
      else dropLeft(shelf, left);
    }
    setLefts(found);
  }, [account]);

  useEffect(() => {
    const onWake = () => void (document.visibilityState === 'visible' && read());
    onWake();
    for (const [name, target] of wakes) target().addEventListener(name, onWake);
    return () => {
      for (const [name, target] of wakes) target().removeEventListener(name, onWake);
    };
  }, [read]);

  return {
    lefts,
    chosen: lefts.find((left) => isSame(left, chosen)) ?? null,
    choose,
    discard(left: Left) {
      dropLeft({ storage: copyStorage(), account }, left);
      void read();
    },
    /** Moves the chosen copy to an attempt that has just begun, unless that attempt has a clock. */
    carry({ id, mode }: { id: string; mode: string }) {
      if (chosen === null || mode !== 'practice') return;
      const place = { attempt: id, tab: newTabName(), wallNow: Date.now() };
      handOver({ storage: copyStorage(), account }, chosen, place);
    },
  };
}

export type LeftBehind = ReturnType<typeof useLeftBehind>;

export const isSame = (a: LeftCopy, b: LeftCopy | null): boolean =>
  a.attempt === b?.attempt && a.copy.tab === b.copy.tab;
