'use client';
/** The learner's open attempts: time left, last save, and a button to grant minutes. */
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';
import { GrantMinutes } from '#app/(teach)/cohorts/_activity/grant-minutes.tsx';
import { useServerTime } from '#app/(teach)/cohorts/_activity/time-left.tsx';
import type { Mode } from '#contract/attempt/attempt.ts';
import { countdownAt, timerText } from '#ui/attempt/countdown.ts';
import { grantedText, modeNames, ordinalWord } from '#ui/attempt/mode-words.ts';
import { spanText } from '#ui/history/time-words.ts';
import { Held } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

export interface OpenAttempt {
  attempt: string;
  /** The kata's title, or the incident's for an analysis. */
  title: string;
  mode: Mode;
  /** Null if the learner does not share their work. */
  number: number | null;
  /** Ms since 1970, like all times here. */
  startedMs: number;
  /** Null in practice. */
  deadlineMs: number | null;
  savedMs: number | null;
  granted: readonly { minutes: number; by: string }[];
}

interface AtWorkNowProps {
  attempts: readonly OpenAttempt[];
  /** The learner's name. */
  name: string;
  /** Whether the viewer may grant time. */
  grants: boolean;
  /** Whether the learner shares when they save. */
  saves: boolean;
  /** The server's time when it rendered this page. */
  serverMs: number;
}

/** How often the page checks for saves, starts and ends. */
const refreshMs = 15_000;

export function AtWorkNow({ attempts, name, grants, saves, serverMs }: AtWorkNowProps) {
  const router = useRouter();
  const nowMs = useServerTime(serverMs);
  useEffect(() => {
    const refreshing = setInterval(() => document.visibilityState === 'visible' && router.refresh(), refreshMs);
    return () => clearInterval(refreshing);
  }, [router]);
  return (
    <section aria-label="Working now" className="grid gap-2 print:hidden">
      {attempts.map(({ attempt, title, mode, number, startedMs, deadlineMs, savedMs, granted }) => (
        <div key={attempt} className="at-work-now" data-attempt={attempt}>
          {deadlineMs !== null && <TimeBar startedMs={startedMs} deadlineMs={deadlineMs} nowMs={nowMs} />}
          <p className="grow">
            <b>Working on {title}</b>{' '}
            <span className="text-ink-2">
              {modeNames[mode].toLowerCase()}
              {number !== null && (
                <>
                  , {ordinalWord(number)} attempt, started <Moment ms={startedMs} />
                </>
              )}
            </span>
          </p>
          {savedMs !== null && (
            <span className="text-13">
              <Held small>
                Saved <Moment ms={savedMs} />
              </Held>
            </span>
          )}
          {saves && savedMs === null && <span className="text-13 text-ink-3">nothing saved yet</span>}
          {granted.length > 0 && <span className="tag tag-ai">{grantedText(granted)}</span>}
          {deadlineMs === null ? (
            <span className="text-13 text-ink-3">untimed</span>
          ) : (
            <>
              <TimeLeft startedMs={startedMs} deadlineMs={deadlineMs} nowMs={nowMs} />
              {grants && <GrantMinutes attempt={attempt} name={name} />}
            </>
          )}
        </div>
      ))}
    </section>
  );
}

type Times = { startedMs: number; deadlineMs: number; nowMs: number };

function TimeBar({ startedMs, deadlineMs, nowMs }: Times) {
  const countdown = countdownAt(deadlineMs, deadlineMs - startedMs, nowMs);
  const part = countdown.kind === 'left' ? countdown.part : 0;
  return (
    <span className="at-work-bar" aria-hidden="true">
      <i style={{ width: `${part * 100}%` }} />
    </span>
  );
}

function TimeLeft({ startedMs, deadlineMs, nowMs }: Times) {
  const countdown = countdownAt(deadlineMs, deadlineMs - startedMs, nowMs);
  const low = countdown.kind === 'over' || countdown.low;
  return (
    <span role="timer" className="whitespace-nowrap">
      <b className={`text-20 ${low ? 'text-ochre' : ''}`}>{timerText(countdown)}</b>{' '}
      <span className="text-12 text-ink-3">left of {spanText(deadlineMs - startedMs)}</span>
    </span>
  );
}
