'use client';
/** `router.refresh` for pages that stay open for an hour, and may have lost their connection. */
import { useRouter } from 'next/navigation';
import { useCallback, useEffect, useRef, useState, useTransition } from 'react';
import { createRefresher, type Refresher } from './refresher.ts';

const timeoutMs = 8000;

const isReachable = (): Promise<boolean> =>
  fetch('/api/health', { cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) }).then(
    ({ ok }) => ok,
    () => false,
  );

export interface Refreshing {
  /** Whether the refreshed page is on its way. */
  refreshing: boolean;
  /** Whether the last try found no server. */
  unreachable: boolean;
  /** As soon as the server answers. */
  refresh(): void;
  /** Refreshes at once. Use it right after the server has answered. */
  refreshNow(): void;
}

export function useRefresh(): Refreshing {
  const router = useRouter();
  const [refreshing, startRefresh] = useTransition();
  const [unreachable, setUnreachable] = useState(false);
  const refresher = useRef<Refresher | null>(null);
  const refreshNow = useCallback(() => startRefresh(() => router.refresh()), [router]);
  useEffect(() => {
    const made = (refresher.current = createRefresher({
      async isReachable() {
        const reachable = await isReachable();
        setUnreachable(!reachable);
        return reachable;
      },
      refresh: refreshNow,
      after(ms, work) {
        const timer = setTimeout(work, ms);
        return () => clearTimeout(timer);
      },
    }));
    window.addEventListener('online', made.tryNow);
    return () => {
      window.removeEventListener('online', made.tryNow);
      made.stop();
    };
  }, [refreshNow]);
  const refresh = useCallback(() => refresher.current?.want(), []);
  return { refreshing, unreachable, refresh, refreshNow };
}
