/** What a browser does by itself: it fetches all that a page needs, and reopens a stream that breaks. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from './browser.ts';
import { type Ledger, noteError, timed, type WaitKind } from './ledger.ts';
import type { Visit } from './tour.ts';

export interface Visitor {
  browser: Browser;
  ledger: Ledger;
}

/** Chromium's pause before it reconnects, and the editor's after a refusal. */
export const retryMs = 3000;

/** Resolves to false, at once, if the signal aborts. */
export const pause = (ms: number, signal: AbortSignal): Promise<boolean> =>
  sleep(Math.max(0, ms), true, { signal }).catch(() => false);

/** The wait that it records is for the page itself, without its files. */
export async function visit({ browser, ledger }: Visitor, { page, then }: Visit, as: WaitKind = 'page'): Promise<void> {
  await timed(ledger, as, () => browser.load(page));
  await Promise.all(then.map((fetch) => browser.load(fetch)));
}

/** As `useRefresh` does: it checks that the site is there, and then fetches the page's data again. */
export async function refresh(visitor: Visitor, refreshed: Visit, as: WaitKind = 'page'): Promise<void> {
  await visitor.browser.load({ path: '/api/health' });
  await visit(visitor, refreshed, as);
}

/** The states of a stream, across connections, until `stop` aborts or the browser closes. Each break is an error. */
export async function* listen({ browser, ledger }: Visitor, path: string, stop?: AbortSignal): AsyncIterable<string> {
  const over = stop ? AbortSignal.any([browser.closed, stop]) : browser.closed;
  do {
    let trouble: unknown = 'ended';
    try {
      yield* browser.follow(path, stop);
    } catch (error) {
      trouble = error;
    }
    if (!over.aborted) noteError(ledger, `event stream under /api/${path.split('/')[2]}`, trouble);
  } while (await pause(retryMs, over));
}
