'use client';
import { usePathname } from 'next/navigation';
import { useEffect } from 'react';
import { useRefresh } from '../use-refresh.ts';

/** The path that Back or Forward led to within this document, until that page has been refreshed. */
let cameBackTo: string | null = null;
// This must be the first listener, because Next shows the page straight afterwards.
if (typeof window !== 'undefined')
  window.addEventListener('popstate', () => void (cameBackTo = location.pathname), { capture: true });

/** Refreshes a page reached by Back or Forward, which would otherwise show its first render. */
export function useFreshPage(): void {
  const { refresh } = useRefresh();
  // This page's path. The URL may already be the next page's.
  const path = usePathname();
  useEffect(() => {
    if (cameBackTo !== path) return;
    cameBackTo = null;
    refresh();
  }, [path, refresh]);
}
