'use client';
import { usePathname } from 'next/navigation';
import { useEffect } from 'react';
import { takeCameBack } from './came-back.ts';
import { useRefresh } from './use-refresh.ts';

/** Refreshes a page reached by Back or Forward, which would otherwise show its first render. */
export function useFreshPage(): void {
  const { refresh } = useRefresh();
  // This page's path. The URL may already be the next page's.
  const path = usePathname();
  useEffect(() => {
    if (takeCameBack(path)) refresh();
  }, [path, refresh]);
}
