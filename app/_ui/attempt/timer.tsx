'use client';
/** The time left, as digits in the bar and as a rule across it. */
import { useEffect, useRef, useState } from 'react';
import { clockText, saidAfter, spokenText, timerText, type Countdown } from './countdown.ts';
import { grantedText, grantNews } from './mode-words.ts';
import { timingOf, type PageAttempt, type Timing } from './page-attempt.ts';
import type { PageClock } from './server-clock.ts';
import { useCountdown } from './use-countdown.ts';

interface RuleProps {
  attempt: PageAttempt;
  clock: PageClock | null;
}

interface TimerProps extends RuleProps {
  /** Whether there is a draft to submit at the deadline. */
  drafted: boolean;
}

/** Renders nothing in practice mode. */
export function Timer(props: TimerProps) {
  const timing = timingOf(props.attempt);
  return timing && <Figures timing={timing} {...props} />;
}

function Figures({ timing, attempt, clock, drafted }: TimerProps & { timing: Timing }) {
  const countdown = useCountdown(timing, clock, attempt.serverNow);
  const granted = grantedText(attempt.minutesGranted);
  const isStopped = countdown.kind === 'over' && Boolean(attempt.exam);
  return (
    <>
      {granted && <span className="tag tag-ai max-wide:hidden">{granted}</span>}
      <span
        className={`timer ${isLow(countdown) ? 'timer-low' : ''}`}
        role="timer"
        aria-label={isStopped ? 'Time is up' : spoken(countdown, timing)}
        title={granted ?? undefined}
      >
        <b>{isStopped ? clockText(0) : timerText(countdown)}</b>
        <span className="timer-of">
          {countdown.kind === 'left' ? leftWords(countdown.leftMs, timing) : overWords(attempt, drafted)}
        </span>
      </span>
      <Announcer countdown={countdown} drafted={drafted} />
      <GrantAnnouncer key={attempt.id} {...attempt} />
    </>
  );
}

/** An exam may be reopened for longer than its duration. The second allows for the clock's error at the start. */
const leftWords = (leftMs: number, { wholeMs }: Timing): string =>
  leftMs > wholeMs + 1000 ? 'left' : `left of ${clockText(wholeMs)}`;

function overWords({ exam, state }: PageAttempt, drafted: boolean): string {
  if (exam) return 'time is up';
  if (!drafted) return 'overtime';
  return state.kind === 'ended' ? 'overtime, saved work submitted' : 'submitting saved work';
}

/** Spans the whole bar and empties towards the left. */
export function TimeRule({ attempt, clock }: RuleProps) {
  const timing = timingOf(attempt);
  return timing && <Rule timing={timing} attempt={attempt} clock={clock} />;
}

function Rule({ timing, attempt, clock }: RuleProps & { timing: Timing }) {
  const countdown = useCountdown(timing, clock, attempt.serverNow);
  const look = countdown.kind === 'over' ? 'time-rule-over' : countdown.low ? 'time-rule-low' : '';
  const part = countdown.kind === 'over' ? 1 : countdown.part;
  return (
    <div className={`time-rule ${look}`} aria-hidden="true">
      <i style={{ width: `${(part * 100).toFixed(2)}%` }} />
    </div>
  );
}

const isLow = (countdown: Countdown): boolean => countdown.kind === 'over' || countdown.low;

const spoken = (countdown: Countdown, { wholeMs }: Timing): string =>
  countdown.kind === 'left'
    ? `${spokenText(countdown.leftMs)} left of ${spokenText(wholeMs)}`
    : `${spokenText(countdown.overMs)} over the time limit`;

/** Announces the time to screen readers at a few set points. */
function Announcer({ countdown, drafted }: { countdown: Countdown; drafted: boolean }) {
  const before = useRef<Countdown | null>(null);
  const [said, setSaid] = useState('');
  useEffect(() => {
    const last = before.current;
    before.current = countdown;
    setSaid((earlier) => saidAfter(earlier, last, countdown, drafted));
  }, [countdown, drafted]);
  return (
    <span className="sr-only" aria-live="assertive" data-said="time">
      {said}
    </span>
  );
}

/** Has a region of its own, because a grant moves the clock, which empties the other. */
function GrantAnnouncer({ minutesGranted, limitSeconds }: Pick<PageAttempt, 'minutesGranted' | 'limitSeconds'>) {
  // An instructor may also raise an exam's minutes.
  const [firstSeconds] = useState(limitSeconds);
  const raised = ((limitSeconds ?? 0) - (firstSeconds ?? 0)) / 60;
  const minutes = minutesGranted.reduce((sum, grant) => sum + grant.minutes, raised);
  const [last, setLast] = useState({ minutes, said: '' });
  if (minutes !== last.minutes) setLast({ minutes, said: grantNews(last.minutes, minutes) });
  return (
    <span className="sr-only" aria-live="polite" aria-atomic="true" data-said="grant">
      {last.said}
    </span>
  );
}
