/** The server's clock, which alone times attempts. A browser's time is never used. */
import { AsyncLocalStorage } from 'node:async_hooks';

const set = new AsyncLocalStorage<Date>();

/** The present moment; inside `withClock`, the one that was set. */
export const now = (): Date => new Date(set.getStore() ?? Date.now());

/** Runs `work`, and everything that it awaits, at a moment that a test chooses. Concurrent work keeps its own time. */
export const withClock = <T>(date: Date, work: () => T): T => set.run(date, work);
