'use client';
/** Refreshes the page while a task waits or runs. It slows down, because a task may wait long, and rests in a hidden tab. */
import { useEffect } from 'react';
import { useRefresh } from '#ui/browser/use-refresh.ts';

const firstMs = 1500;
const longestMs = 10_000;

export function FollowTask(): null {
  const { refresh } = useRefresh();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const followAfter = (ms: number) => {
      timer = setTimeout(() => {
        if (document.visibilityState === 'visible') refresh();
        followAfter(Math.min(longestMs, ms * 1.1));
      }, ms);
    };
    followAfter(firstMs);
    return () => clearTimeout(timer);
  }, [refresh]);
  return null;
}
