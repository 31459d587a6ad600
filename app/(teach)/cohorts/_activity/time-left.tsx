'use client';
/** A learner's clock, on an instructor's page. */
import { useEffect, useState } from 'react';
import { countdownAt, timerText } from '#ui/attempt/countdown.ts';

/** `saysLeft` is for a page on which the figure could pass for a time of day. */
export function TimeLeft({ leftMs, saysLeft }: { leftMs: number; saysLeft?: boolean }) {
  const countdown = countdownAt(leftMs, Math.max(1, leftMs), 0);
  const low = countdown.kind === 'over' || countdown.low;
  return (
    <span role="timer" className={`num ${low ? 'font-medium text-ochre' : ''}`}>
      {timerText(countdown)}
      <span className={saysLeft ? 'text-ink-3' : 'sr-only'}> left</span>
    </span>
  );
}

/** The server's time, updated each second: the time that it reported, plus the time since on a monotonic clock. */
export function useServerTime(saidMs: number): number {
  const [time, setTime] = useState(saidMs);
  useEffect(() => {
    const began = performance.now();
    const look = () => setTime(saidMs + performance.now() - began);
    look();
    const timer = setInterval(look, 1000);
    return () => clearInterval(timer);
  }, [saidMs]);
  return time;
}
