/**
 * Retries a worker whose script fails to load, so that a dropped connection does not disable it until the next reload.
 */

/** The delay before a retry, unless the browser reports sooner that it is back online. */
const pauseMs = 5_000;

/**
 * Creates workers until one sends its first message, which this function consumes. If a worker's script fails to load,
 * terminates it and creates the next after `pause`.
 */
export async function startWorker(make: () => Worker, pause: () => Promise<void> = untilOnline): Promise<Worker> {
  for (;;) {
    const worker = make();
    if (await hasSpoken(worker)) return worker;
    worker.terminate();
    await pause();
  }
}

const hasSpoken = (worker: Worker): Promise<boolean> =>
  new Promise((resolve) => {
    const listening = new AbortController();
    const answer = (spoken: boolean) => (event: Event) => {
      // Later messages belong to the caller.
      listening.abort();
      if (!spoken) event.preventDefault();
      resolve(spoken);
    };
    worker.addEventListener('message', answer(true), { signal: listening.signal });
    worker.addEventListener('error', answer(false), { signal: listening.signal });
  });

/** Resolves when a failed download is worth another try. */
export const untilOnline = (): Promise<void> =>
  new Promise((resolve) => {
    const done = () => {
      clearTimeout(timer);
      window.removeEventListener('online', done);
      resolve();
    };
    const timer = setTimeout(done, pauseMs);
    window.addEventListener('online', done);
  });
