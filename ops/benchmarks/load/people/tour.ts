/**
 * What a real browser fetches at each step of a learner's way. File names change with every build, and prefetches with
 * every version, so Chromium walks the way once and the simulated learners repeat its requests.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';
import type { Fetch } from './browser.ts';
import type { Dialect } from './dialect.ts';

/** A page, and then its files and prefetches. Requests under /api/ are left to workbench.ts. */
export interface Visit {
  page: Fetch;
  then: Fetch[];
}

export interface Tour {
  /** The home page, in a browser that has never been here. */
  arrive: Visit;
  /** Links followed within the site, one for each of `otherPages`. */
  others: Visit[];
  /** The link to the kata. */
  enter: Visit;
  /** The refresh after a start, which opens the editor and its runner. */
  begin: Visit;
  refresh: Visit;
  reload: Visit;
}

/** Pages that learners visit besides the workbench. */
const otherPages = ['/attempts', '/standing', '/concepts', '/'];

const bare = (page: Fetch): Visit => ({ page, then: [] });
/** Next checks `_rsc` against the router's headers, and without them it must be empty. */
export const bareRefresh = (path: string): Visit => bare({ path: `${path}?_rsc`, headers: { rsc: '1' } });

/** For a machine without Chromium: the pages alone. */
export function bareTour(kata: string): Tour {
  const path = `/katas/${kata}`;
  const data = bareRefresh(path);
  const loads = { arrive: bare({ path: '/' }), reload: bare({ path }) };
  return { ...loads, others: otherPages.map(bareRefresh), enter: data, begin: data, refresh: data };
}

/** Next's router, which it leaves on `window` for debugging. */
interface WithRouter {
  next?: { router?: { push(path: string): void; refresh(): void } };
}

/** `page` is new, has a base URL, and is signed in as someone without an attempt. It starts a timed one. */
export async function recordTour(page: Page, kata: string, { hasRunner }: Dialect): Promise<Tour> {
  const record = recorder(page);
  const load = async (going: Promise<unknown>): Promise<void> => {
    await going;
    await page.waitForFunction(() => (window as WithRouter).next?.router !== undefined);
  };
  const follow = (path: string) =>
    record(() => page.evaluate((to) => (window as WithRouter).next!.router!.push(to), path));
  const untilChecked = () => page.locator('[data-types=ready]').waitFor({ state: 'attached' });
  // The editor adds the runner's frame once it has downloaded the runner's scripts.
  const untilRunnable = async () => hasRunner && page.locator('iframe[title=Runner]').waitFor({ state: 'attached' });

  const arrive = await record(() => load(page.goto('/')));
  const others: Visit[] = [];
  for (const path of otherPages) others.push(await follow(path));
  const enter = await follow(`/katas/${kata}`);
  await page.getByRole('radio', { name: /^Timed/ }).check();
  const start = page.getByRole('button', { name: /^Start the \d+-minute clock$/ });
  const begin = await record(() => start.click().then(untilChecked).then(untilRunnable));
  const refresh = await record(() => page.evaluate(() => (window as WithRouter).next!.router!.refresh()));
  // The workers' files are in every cache by now, so this step need not wait for them.
  const reload = await record(() =>
    load(page.reload())
      .then(() => page.locator('.view-lines').waitFor())
      .then(untilRunnable),
  );
  // Chromium asks for the icon with each document, but not through the page, and not at all when it is headless.
  const icon = await page.evaluate(() => document.querySelector('link[rel=icon]')?.getAttribute('href'));
  if (icon) for (const { then } of [arrive, reload]) then.push({ path: icon });
  return { arrive, others, enter, begin, refresh, reload };
}

/** A step is over once the page has asked for nothing for this long. */
const quietMs = 700;
/** The headers that tell the site what is wanted. */
const telling = /^(accept|rsc|next-.*)$/;

function recorder(page: Page): (step: () => Promise<unknown>) => Promise<Visit> {
  const [fetches, open] = [[] as Fetch[], new Set<Request>()];
  let changedAt = 0;
  const context = page.context();
  context.on('request', (request) => {
    const { protocol, pathname, search } = new URL(request.url());
    if (protocol !== 'http:' || request.method() !== 'GET' || pathname.startsWith('/api/')) return;
    const headers = Object.entries(request.headers()).filter(([name]) => telling.test(name));
    fetches.push({ path: pathname + search, headers: Object.fromEntries(headers) });
    // Playwright does not always report the end of a worker's script, so only the router's requests are awaited.
    if (request.resourceType() === 'fetch') open.add(request);
    changedAt = performance.now();
  });
  const end = (request: Request): void => {
    open.delete(request);
    changedAt = performance.now();
  };
  context.on('requestfinished', end).on('requestfailed', end);

  return async (step) => {
    await step();
    changedAt = performance.now();
    const giveUpAt = changedAt + 30_000;
    const isBusy = (): boolean => fetches.length === 0 || open.size > 0 || performance.now() - changedAt < quietMs;
    while (isBusy() && performance.now() < giveUpAt) await sleep(50);
    open.clear();
    const all = fetches.splice(0);
    const main = all.find(isPage);
    if (!main) throw new Error(`Chromium asked for no page at ${page.url()}.`);
    const rest = new Map(all.filter((fetch) => fetch !== main).map((fetch) => [fetch.path, fetch]));
    return { page: main, then: [...rest.values()] };
  };
}

const isPage = ({ path, headers = {} }: Fetch): boolean =>
  !('next-router-prefetch' in headers) && !/\.\w+$/.test(path.split('?')[0]!);
