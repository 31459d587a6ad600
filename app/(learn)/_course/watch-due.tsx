'use client';
/** Asks the server for the page again if an instructor has opened an exam, or moved one, since it was rendered. */
import { useEffect } from 'react';
import { askDueEveryMs, duePath, dueSchema } from '#contract/exam/due.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';

interface WatchDueProps {
  /** Null if no exam can become due. */
  mark: string | null;
  /** The latest mark on an open attempt's stream, which replaces the regular question. */
  heard?: string;
  /** Saves an editor that the next page may lack. */
  save?: () => Promise<unknown>;
}

/** Null without an answer. The next question follows soon. */
async function askMark(): Promise<string | null> {
  try {
    const response = await fetch(duePath, { signal: AbortSignal.timeout(askDueEveryMs) });
    return dueSchema.parse(await response.json()).mark;
  } catch {
    return null;
  }
}

export function WatchDue({ mark, heard, save }: WatchDueProps) {
  const { refresh } = useRefresh();
  useEffect(() => {
    if (mark === null) return;
    const compare = async (latest: string | null): Promise<void> => {
      if (latest === null || latest === mark) return;
      await save?.();
      refresh();
    };
    const ask = (): void => {
      if (!document.hidden) void askMark().then(compare);
    };
    void compare(heard ?? null);
    const timer = heard === undefined ? setInterval(ask, askDueEveryMs) : undefined;
    document.addEventListener('visibilitychange', ask);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', ask);
    };
  }, [mark, heard, save, refresh]);
  return null;
}
