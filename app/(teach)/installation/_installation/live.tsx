'use client';
/** Refreshes the figures every few seconds, unless the tab is hidden or the reader has paused them. */
import { useEffect, useState } from 'react';
import { useAwake } from '#ui/browser/use-awake.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';

const everyMs = 5000;

/** Checked first, because a failed refresh replaces the page. A read-only database can still report its figures. */
const canRead = (): Promise<boolean> =>
  fetch('/api/health', { cache: 'no-store', signal: AbortSignal.timeout(everyMs) })
    .then((answer) => answer.json() as Promise<{ status?: string }>)
    .then(({ status }) => status === 'ok' || status === 'read-only')
    .catch(() => false);

export function Live() {
  const awake = useAwake();
  const [paused, setPaused] = useState(false);
  const [stale, setStale] = useState(false);
  const { refreshNow, refreshing } = useRefresh();
  useEffect(() => {
    if (paused || refreshing) return;
    let wanted = true;
    const timer = setInterval(async () => {
      if (document.hidden) return;
      const readable = await canRead();
      if (!wanted) return;
      setStale(!readable);
      if (readable) refreshNow();
    }, everyMs);
    return () => {
      wanted = false;
      clearInterval(timer);
    };
  }, [paused, refreshing, refreshNow]);
  return (
    <>
      <b role="status" className="text-ochre">
        {stale && 'The site or its database isn’t answering. These figures are out of date.'}
      </b>
      <Button look="ghost" className={awake ? '' : 'invisible'} onClick={() => setPaused(!paused)}>
        {paused ? 'Resume updates' : 'Pause updates'}
      </Button>
    </>
  );
}
