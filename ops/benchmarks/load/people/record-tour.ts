/** Lets Chromium walk a learner's way. Each `page` is new, has a base URL, and belongs to someone without an attempt. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';
import { isFurtherLanguage } from '#content/testing/solutions.ts';
import { duePath } from '#contract/exam/due.ts';
import type { Fetch } from './browser.ts';
import type { Seat } from './seat.ts';
import { addressIn, anyAttempt, type Candidate, examAddress, otherPages, type Tour, type Visit } from './tour.ts';

type Task = Pick<Seat, 'kata' | 'language' | 'dialect'>;

/** Next's router, which it leaves on `window` for debugging. */
interface WithRouter {
  next?: { router?: { push(path: string): void; refresh(): void } };
}

/** `page` is signed in. It starts a timed attempt. */
export async function recordTour(page: Page, task: Task): Promise<Tour> {
  const walk = walker(page, task);
  const address = addressIn(task.kata, task.language);
  const arrive = await walk.load(() => page.goto('/'));
  const others: Visit[] = [];
  for (const path of otherPages) others.push(await walk.follow(path));
  const enter = await walk.follow(address);
  const timed = page.getByRole('radio', { name: /^Timed/, includeHidden: true });
  await timed.waitFor({ state: 'attached' });
  // A first visit folds the modes away.
  for (const fold of await page.getByText('Other modes and languages').all()) await fold.click();
  await timed.check();
  return { address, arrive, others, enter, ...(await walk.start(/^Start the \d+-minute clock$/)) };
}

/** `page` is signed out. `end` ends its exam in the database. */
export async function recordExamTour(
  page: Page,
  task: Task,
  candidate: Candidate,
  end: () => Promise<unknown>,
): Promise<Tour> {
  const walk = walker(page, task);
  const address = examAddress(task.kata, task.dialect);
  const signIn = await walk.load(() => page.goto('/sign-in'));
  await page.locator('[name=email]').fill(candidate.email);
  await page.locator('[name=password]').fill(candidate.password);
  const send = page.getByRole('button', { name: 'Sign in', exact: true });
  const arrive = await walk.load(() => send.click().then(() => page.waitForURL(/\/(exam)?$/)));
  const enter = page.url().endsWith(address) ? null : await walk.follow(address);
  await page.getByLabel('Room code').fill(candidate.roomCode);
  const atWork = await walk.start(/^Start the exam$/);
  await end();
  return { address, arrive, others: [], enter, ...atWork, exam: { signIn, result: await walk.refresh() } };
}

function walker(page: Page, { language, dialect }: Task) {
  const record = recorder(page);
  const follow = (path: string) =>
    record(() => page.evaluate((to) => (window as WithRouter).next!.router!.push(to), path));
  const refresh = () => record(() => page.evaluate(() => (window as WithRouter).next!.router!.refresh()));

  async function load(go: () => Promise<unknown>): Promise<Visit> {
    const untilAwake = () => page.waitForFunction(() => (window as WithRouter).next?.router !== undefined);
    const visit = await record(() => go().then(untilAwake));
    // Chromium asks for the icon with each document, but not through the page, and not at all when it is headless.
    const icon = await page.evaluate(() => document.querySelector('link[rel=icon]')?.getAttribute('href'));
    if (icon) visit.then.push({ path: icon });
    return visit;
  }

  async function untilEditor(selector: string): Promise<void> {
    await page.locator(selector).waitFor({ state: 'attached' });
    // The editor adds the runner's frame once it has downloaded the runner's scripts.
    if (dialect.hasRunner && !isFurtherLanguage(language))
      await page.locator('iframe[title=Runner]').waitFor({ state: 'attached' });
  }

  async function start(name: RegExp): Promise<Pick<Tour, 'begin' | 'refresh' | 'reload' | 'asksDue'>> {
    const button = page.getByRole('button', { name });
    return {
      begin: await record(() => button.click().then(() => untilEditor('[data-types=ready]'))),
      refresh: await refresh(),
      // The workers' files are in every cache by now, so this step need not wait for them.
      reload: await load(() => page.reload().then(() => untilEditor('.view-lines'))),
      asksDue: /dueMark\\":\\"/.test(await page.content()),
    };
  }

  return { load, follow, refresh, start };
}

/** A step is over once the page has asked for nothing for this long. */
const quietMs = 700;
/** The headers that tell the site what is wanted. */
const telling = /^(accept|rsc|next-.*)$/;

/** The simulated browser sends these at moments of its own. */
const isImitated = (path: string): boolean => path === duePath || /^\/api\/(auth\/|health$|.*\/events$)/.test(path);

function recorder(page: Page): (step: () => Promise<unknown>) => Promise<Visit> {
  const fetches: Fetch[] = [];
  const open = new Set<Request>();
  let changedAt = 0;
  const context = page.context();
  context.on('request', (request) => {
    const { protocol, pathname, search } = new URL(request.url());
    if (protocol !== 'http:' || request.method() !== 'GET' || isImitated(pathname)) return;
    const headers = Object.entries(request.headers()).filter(([name]) => telling.test(name));
    fetches.push({
      path: pathname.replace(/(?<=^\/api\/\w+\/)[0-9a-f-]{36}/, anyAttempt) + search,
      headers: Object.fromEntries(headers),
    });
    // Playwright does not always report the end of a worker's script, so only the router's requests are awaited.
    if (request.resourceType() === 'fetch') open.add(request);
    changedAt = performance.now();
  });
  const end = (request: Request): void => {
    open.delete(request);
    changedAt = performance.now();
  };
  // A document that is replaced reports no end for its requests.
  page.on('domcontentloaded', () => open.clear());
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
    // The cache answers a second request for a file, but not one for data.
    const isSent = (fetch: Fetch): boolean =>
      fetch.path.startsWith('/api/') || fetch === all.findLast(({ path }) => path === fetch.path);
    return { page: main, then: all.filter((fetch) => fetch !== main && isSent(fetch)) };
  };
}

const isPage = ({ path, headers = {} }: Fetch): boolean =>
  !('next-router-prefetch' in headers) && !/^\/api\/|\.\w+$/.test(path.split('?')[0]!);
