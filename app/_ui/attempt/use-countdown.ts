'use client';
/** Hooks that connect the page's clock and its countdown to the browser. */
import { useEffect, useState } from 'react';
import { serverTimeSchema, timePath } from '#contract/attempt/server-time.ts';
import { countdownAt, untilNextSecond, type Countdown } from './countdown.ts';
import type { Timing } from './page-attempt.ts';
import { createPageClock, type PageClock } from './server-clock.ts';

/** A connection that died during a sleep never answers. Timing out lets the next request open a new one. */
const timeoutMs = 8000;

async function askServer(): Promise<number | null> {
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(timePath, { cache: 'no-store', signal });
  return serverTimeSchema.safeParse(await response.json()).data?.serverNow ?? null;
}

/** Events after which a clock may have stopped or moved. */
const wakes = [
  ['visibilitychange', () => document],
  ['online', () => window],
  ['pageshow', () => window],
] as const;

/**
 * One clock per attempt for the life of the document, because a page restored by Back carries the time of its first
 * render.
 */
const clocks = new Map<string, PageClock>();

function clockOf(attempt: string, saidMs: number): PageClock {
  const clock =
    clocks.get(attempt) ??
    createPageClock(saidMs, {
      ask: askServer,
      ticks: () => ({ monotonicMs: performance.now(), wallMs: Date.now() }),
    });
  clocks.set(attempt, clock);
  return clock;
}

/** The server's clock for an attempt, or null without one. `saidMs` is the server's time when it rendered the page. */
export function useServerClock(attempt: string | null, saidMs: number): PageClock | null {
  const [clock, setClock] = useState(() => (attempt === null ? null : (clocks.get(attempt) ?? null)));
  useEffect(() => {
    if (attempt === null) return;
    const made = clockOf(attempt, saidMs);
    setClock(made);
    void made.sync();
    const onWake = () => void (document.visibilityState === 'visible' && made.sync());
    for (const [name, target] of wakes) target().addEventListener(name, onWake);
    return () => {
      for (const [name, target] of wakes) target().removeEventListener(name, onWake);
      setClock(null);
    };
    // `saidMs` is only the initial value. Later server responses set the clock directly.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, [attempt]);
  return clock;
}

/** The time left, updated whenever the displayed second changes. Before hydration it is the time left at render. */
export function useCountdown({ deadlineMs, wholeMs }: Timing, clock: PageClock | null, saidMs: number): Countdown {
  const [countdown, setCountdown] = useState(() => countdownAt(deadlineMs, wholeMs, clock?.now() ?? saidMs));
  useEffect(() => {
    if (!clock) return;
    let timer: ReturnType<typeof setTimeout>;
    const look = () => {
      clearTimeout(timer);
      const next = countdownAt(deadlineMs, wholeMs, clock.now());
      setCountdown(next);
      timer = setTimeout(look, untilNextSecond(next));
    };
    look();
    const unsubscribe = clock.subscribe(look);
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
  }, [clock, deadlineMs, wholeMs]);
  return countdown;
}
