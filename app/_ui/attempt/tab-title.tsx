'use client';
/** Shows a running attempt's clock and verdict in its browser tab: "12 min left · Failed · Raft leader election". */
import { useSelectedLayoutSegments } from 'next/navigation';
import { memo, useEffect } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { Followed } from '../job/job.ts';
import { verdictSignOf } from '../verdict/verdict-sign.ts';
import { minutesLeft, type Countdown } from './countdown.ts';
import { timingOf, type PageAttempt, type Timing } from './page-attempt.ts';
import type { PageClock } from './server-clock.ts';
import { useCountdown } from './use-countdown.ts';

interface TabTitleProps {
  attempt: PageAttempt;
  clock: PageClock | null;
  /** The submission that the verdict pane shows. */
  followed?: Followed<SubmissionState> | null;
}

export function TabTitle({ attempt, clock, followed = null }: TabTitleProps) {
  const timing = timingOf(attempt);
  const verdict = tabVerdict(followed, attempt.startedAt);
  if (timing) return <Timed attempt={attempt} clock={clock} timing={timing} verdict={verdict} />;
  return verdict && <Prefix text={`${verdict} · `} renderedAt={attempt.serverNow} />;
}

function Timed({ attempt, clock, timing, verdict }: TabTitleProps & { timing: Timing; verdict: string | null }) {
  const countdown = useCountdown(timing, clock, attempt.serverNow);
  const left = attempt.exam && countdown.kind === 'over' ? 'Time is up' : tabClock(countdown);
  return <Prefix text={verdict ? `${left} · ${verdict} · ` : `${left} · `} renderedAt={attempt.serverNow} />;
}

/**
 * After a refresh or a change of address, Next reads the title aloud if it has changed, which would interrupt the
 * verdict. So the prefix comes off just before Next's effect looks, and returns a moment later.
 */
const Prefix = memo(function Prefix({ text, renderedAt }: { text: string; renderedAt: number }) {
  // A new array whenever the router renders. `memo` keeps the clock's ticks from making one.
  const segments = useSelectedLayoutSegments();
  useEffect(() => {
    // Next writes the plain title again whenever the page's metadata arrives.
    const observer = new MutationObserver(putOn);
    function putOn() {
      const title = document.querySelector('head > title');
      if (title && !document.title.startsWith(text)) document.title = text + document.title;
      for (const node of [document.head, title]) if (node) observer.observe(node, changes);
    }
    const timer = setTimeout(putOn);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      if (document.title.startsWith(text)) document.title = document.title.slice(text.length);
    };
  }, [text, renderedAt, segments]);
  return null;
});

const changes = { childList: true, characterData: true, subtree: true };

/** Whole minutes only, because a screen reader may read out every change of title. */
export const tabClock = (countdown: Countdown): string =>
  countdown.kind === 'left' ? `${minutesLeft(countdown)} min left` : 'Overtime';

/**
 * Null for an earlier attempt's submission, and until the verdict is in: a hidden tab gets no news, so "Judging" would
 * go stale.
 */
export function tabVerdict(followed: Followed<SubmissionState> | null, startedAt: number): string | null {
  if (followed?.state.kind !== 'done' || followed.subject.createdAt < startedAt) return null;
  return verdictSignOf(followed.state).word;
}
