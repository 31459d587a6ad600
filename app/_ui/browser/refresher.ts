/**
 * Refreshes a page whose server may be unreachable. If Next's own refresh gets no answer, it navigates to the browser's
 * error page and the editor disappears. So this polls the server until it answers, and refreshes only then.
 */

export interface RefresherPorts {
  /** Whether the server answers now. Never rejects. */
  isReachable(): Promise<boolean>;
  refresh(): void;
  /** Calls `work` after `ms`. The returned function cancels it. */
  after(ms: number, work: () => void): () => void;
}

export interface Refresher {
  /** Refreshes when the server answers. Repeated calls meanwhile cause only one refresh. */
  want(): void;
  /** Call this when the connection may be back. */
  tryNow(): void;
  stop(): void;
}

const retryMs = 5000;

export function createRefresher({ isReachable, refresh, after }: RefresherPorts): Refresher {
  let wanted = false;
  let asking = false;
  let stopped = false;
  let cancel = () => {};

  async function tryNow(): Promise<void> {
    if (!wanted || asking || stopped) return;
    cancel();
    asking = true;
    const reachable = await isReachable();
    asking = false;
    if (stopped) return;
    if (!reachable) return void (cancel = after(retryMs, () => void tryNow()));
    wanted = false;
    refresh();
  }

  return {
    want() {
      wanted = true;
      void tryNow();
    },
    tryNow: () => void tryNow(),
    stop() {
      stopped = true;
      cancel();
    },
  };
}
