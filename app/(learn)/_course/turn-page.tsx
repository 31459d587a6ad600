'use client';
/** Asks the server for the page again at a moment of the server's clock, such as an exam's opening. */
import { useEffect } from 'react';
import type { Turn } from '#domain/work/access/own-courses.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { awaitTurn } from './await-turn.ts';

interface TurnPageProps extends Turn {
  /** Saves an editor that the next page may lack. */
  save?: () => Promise<unknown>;
}

export function TurnPage({ atMs, readMs, save }: TurnPageProps) {
  const { refresh } = useRefresh();
  useEffect(
    () => awaitTurn(atMs - readMs, () => (save ? void save().then(refresh) : refresh())),
    [atMs, readMs, save, refresh],
  );
  return null;
}
