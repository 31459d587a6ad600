'use client';
/** The live part of the waiting page. It asks for admission, and leaves when the wait is over. */
import { useEffect, useState, type ReactNode } from 'react';
import type { Waiting } from '#contract/exam/presence.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { clockText } from '#ui/attempt/countdown.ts';
import { showSitting } from '#ui/browser/earlier-pages.ts';
import { Button } from '#ui/controls/button.tsx';
import { keepReporting } from '#ui/exam/keep-reporting.ts';
import { signOut } from '#ui/shell/auth-client.ts';
import { useRunningTime } from '#ui/time/use-running-time.ts';

interface WaitingPanelProps {
  /** Its slug. */
  kata: string;
  /** Its name. */
  cohort: string;
  rendered: Waiting;
  /** What the instructor compares with the room's page. */
  children: ReactNode;
}

export function WaitingPanel({ kata, cohort, rendered, children }: WaitingPanelProps) {
  const [waiting, setWaiting] = useState(rendered);
  const [isHeard, setHeard] = useState(true);
  const leftMs = waiting.deadlineAt - useRunningTime(waiting.serverNow);
  useEffect(showSitting, []);
  useEffect(() => {
    const stop = keepReporting('waiting', (presence) => {
      setHeard(presence !== null);
      if (presence === null) return;
      if (presence.kind === 'waiting') return setWaiting(presence);
      // Another answer would restart a slow page load.
      stop();
      location.replace(`/katas/${kata}`);
    });
    return stop;
  }, [kata]);
  return (
    <>
      <div className="my-5 rounded-2 border border-line">
        <div className="p-5 text-center">{children}</div>
        <div className="flex justify-between gap-4 border-t border-line px-4 py-2.5 text-13 text-ink-2">
          <span role="status" className={isHeard ? undefined : 'text-ochre'}>
            {isHeard ? 'Waiting for an instructor' : 'Can’t reach the site. Still trying.'}
          </span>
          <span role="timer" className="flex-none font-medium text-ink tabular-nums">
            {leftMs > 0 ? `${clockText(leftMs)} left` : 'Time is up'}
          </span>
        </div>
      </div>
      <div aria-live="polite" className="mb-5 empty:mb-0">
        {waiting.notice && <NoticeLine from={cohort} notice={waiting.notice} />}
      </div>
      <Button onClick={() => void signOut()}>Sign out</Button>
    </>
  );
}
