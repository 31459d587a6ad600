/** Tells the site, again and again, that this browser is at its account's exam. Client only. */
import { presencePath, presenceSchema, reportEveryMs, type Presence } from '#contract/exam/presence.ts';

/** A connection that died during a sleep never answers. */
const timeoutMs = 10_000;

async function report(): Promise<Presence | null> {
  try {
    const response = await fetch(presencePath, { method: 'POST', signal: AbortSignal.timeout(timeoutMs) });
    return presenceSchema.parse(await response.json());
  } catch {
    return null;
  }
}

/**
 * Reports until the returned function is called. `onAnswer` gets null if the site gave none. A waiting page reports
 * only while it is visible, so that a forgotten tab never asks to be admitted.
 */
export function keepReporting(
  page: keyof typeof reportEveryMs,
  onAnswer: (presence: Presence | null) => void,
): () => void {
  const stopped = new AbortController();
  const { signal } = stopped;
  let isAsking = false;
  async function ask(): Promise<void> {
    if (isAsking || (page === 'waiting' && document.hidden)) return;
    isAsking = true;
    const presence = await report();
    isAsking = false;
    if (!signal.aborted) onAnswer(presence);
  }
  const timer = setInterval(() => void ask(), reportEveryMs[page]);
  window.addEventListener('online', () => void ask(), { signal });
  document.addEventListener('visibilitychange', () => void (document.hidden || ask()), { signal });
  void ask();
  return () => {
    clearInterval(timer);
    stopped.abort();
  };
}
