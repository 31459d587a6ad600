/**
 * Makes navigation wait until a page responds to keys. A person types once the page is there, but a test types at once.
 * On a busy machine that is before React has hydrated, or before the editor has fetched the newest draft, so navigation
 * waits for both.
 */
import { type BrowserContext, expect, type Page, type Request } from '@playwright/test';

const isDraftAskedFor = (request: Request): boolean =>
  request.method() === 'GET' && request.url().includes('/api/drafts/');

function waitUntilAwake(page: Page): void {
  const asked = new Set<Request>();
  page.on('request', (request) => isDraftAskedFor(request) && asked.add(request));
  page.on('requestfinished', (request) => asked.delete(request));
  page.on('requestfailed', (request) => asked.delete(request));
  // A page whose scripts are held back may never be idle.
  const idle = () => page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve, { timeout: 5000 })));
  const awake = async (): Promise<void> => {
    await idle();
    if (asked.size === 0) return;
    // An editor opens without an answer after two seconds.
    await expect
      .poll(() => asked.size, { timeout: 3000 })
      .toBe(0)
      .catch(() => undefined);
    await idle();
  };
  const goto = page.goto.bind(page);
  const reload = page.reload.bind(page);
  page.goto = async (...to) => {
    const response = await goto(...to);
    await awake();
    return response;
  };
  page.reload = async (...how) => {
    const response = await reload(...how);
    await awake();
    return response;
  };
}

export function keepPagesAwake(context: BrowserContext): void {
  context.on('page', waitUntilAwake);
}
