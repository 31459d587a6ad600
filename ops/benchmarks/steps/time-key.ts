/** Times a key inside the page: from its press until the frame that shows its effect has been drawn. */
import type { Page } from '@playwright/test';

export interface WaitFigures {
  what: 'move' | 'run';
  kata: string;
  targetMs: number;
  count: number;
  firstMs: number;
  medianMs: number;
  slowestMs: number;
}

export function summaryOf(timesMs: readonly number[]) {
  const sorted = timesMs.toSorted((a, b) => a - b);
  const count = sorted.length;
  return { count, firstMs: timesMs[0]!, medianMs: sorted[count >> 1]!, slowestMs: sorted.at(-1)! };
}

/** The effect is that `selector` matches an element that it did not match before. */
export async function timeKey(page: Page, key: string, selector: string): Promise<number> {
  const watch = await page.evaluateHandle(watchFor, selector);
  await page.keyboard.press(key);
  return watch.evaluate(({ waitedMs }) => waitedMs);
}

/** Runs in the page. The promise is wrapped, or Playwright would await it before the key is pressed. */
function watchFor(selector: string): { waitedMs: Promise<number> } {
  const old = document.querySelector(selector);
  const done = new AbortController();
  let pressedAt = NaN;
  addEventListener('keydown', ({ timeStamp }) => (pressedAt = timeStamp), { capture: true, signal: done.signal });
  const waitedMs = new Promise<number>((resolve, reject) => {
    setTimeout(reject, 30_000, new Error(`The page did not show ${selector} within 30 s.`));
    new MutationObserver((_, observer) => {
      const found = document.querySelector(selector);
      if (!found || found === old) return;
      observer.disconnect();
      done.abort();
      // A timer would also wait for work that the page has put off until after the frame.
      const stop = () => resolve(performance.now() - pressedAt);
      requestAnimationFrame(() => void scheduler.postTask(stop, { priority: 'user-blocking' }));
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
  });
  return { waitedMs };
}
