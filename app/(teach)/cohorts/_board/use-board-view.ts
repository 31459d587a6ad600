'use client';
/** The board's view, kept in the address: a reload, Back and a copied link show the same. */
import { useSearchParams } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import type { BoardColumn } from '#server/summaries/board/board.ts';
import { type BoardView, queryOf, viewOf } from './board-view.ts';

/** The delay between a key press and the URL's update. Browsers limit how often a page may change it. */
const typingMs = 300;

export function useBoardView(columns: readonly BoardColumn[]): [BoardView, (part: Partial<BoardView>) => void] {
  const params = useSearchParams();
  const [view, setView] = useState(() => viewOf(params, columns));
  const written = useRef(view);
  useEffect(() => {
    if (queryOf(view) === queryOf(written.current)) return;
    const write = () => {
      written.current = view;
      window.history.replaceState(null, '', `${window.location.pathname}${queryOf(view)}`);
    };
    if (view.find === written.current.find) return write();
    const timer = setTimeout(write, typingMs);
    return () => clearTimeout(timer);
  }, [view]);
  return [view, (part) => setView((before) => ({ ...before, ...part }))];
}
