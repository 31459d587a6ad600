import type { Options } from 'p-retry';

/**
 * p-retry's options for waiting out a database outage: pauses double from 250 ms up to 5 s, with no limit on their
 * number. `onRetry` is called before each pause. p-retry gives up at once on a TypeError, which indicates a bug.
 */
export const backoff = (onRetry: (error: Error, pauseMs: number) => void): Options => ({
  retries: Infinity,
  minTimeout: 250,
  maxTimeout: 5000,
  onFailedAttempt({ error, retryDelay }) {
    if (retryDelay > 0) onRetry(error, retryDelay);
  },
});
