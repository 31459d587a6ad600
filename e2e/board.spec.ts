// @full
import { randomUUID } from 'node:crypto';
import type { Locator, Page } from '@playwright/test';
import { dayMs } from '#contract/time-units.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, type TestAccount } from './harness/data/account.ts';
import { failedAnHourAgo, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { brokenRule } from './harness/data/failed-verdict.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });
test.afterEach(async ({ database }) => {
  await removeCohorts(database);
  for (const one of await database.account.findMany({ where: { email: { endsWith: domain } } }))
    await removeAccount(database, one);
});

const domain = '@board.example.test';
const laptop = { width: 1366, height: 768 };

/** One a week. */
const term = [
  ['logical-clocks', 'Lamport and vector clocks'],
  ['causal-broadcast', 'Causal broadcast'],
  ['global-snapshot', 'Chandy and Lamport’s global snapshots'],
  ['idempotent-payments', 'Idempotent payments'],
  ['payments-on-redis', 'Redis'],
  ['failure-detector', 'Eventually perfect failure detectors'],
  ['map-reduce', 'MAPREDUCE WORKFLOW'],
  ['efficient-broadcast', 'Gossip'],
  ['lease-lock', 'Midterm'],
  ['quorum-register', 'Linearizability with quorums'],
  ['primary-backup', 'Primary and backup'],
  ['shopping-cart', 'Nebenläufigkeitskontrolle'],
  ['raft-election', 'Raft leader election'],
  ['election-on-etcd', 'etcd'],
  ['raft-log', 'Week 15: log replication, with crashes and partitions'],
  ['paxos', 'Paxos'],
  ['atomic-commit', 'Atomic commitment'],
  ['sharded-store', 'Sharding and reconfiguration'],
  ['outage-postmortem', 'Postmortems'],
  ['exactly-once-link', 'Final'],
] as const;
const weeksPast = 12;

const firstNames = ['Aiko', 'Bartholomew', 'Chidi', 'Dagny', 'Emre', 'Farah', 'Goran', 'Hana'];
const lastNames = ['Novák', 'Okonkwo-Fairweather', 'Silva', 'Wu'];

/** 32 learners with points in most past weeks, and `stuck`, who needs help and is last by name. */
async function storeTerm(database: PrismaClient, instructor: TestAccount, stuck: TestAccount): Promise<string> {
  const cohortId = await makeCohort(database, instructor, stuck);
  const wall = (week: number, time: string): string =>
    `${new Date(Date.now() + (7 * (week - weeksPast) + 3) * dayMs).toISOString().slice(0, 10)}T${time}`;
  await database.assignment.createMany({
    data: term.map(([kata, title], week) => ({
      cohortId,
      kata,
      title,
      points: 10,
      due: wall(week, '12:00'),
      ...(['Midterm', 'Final'].includes(title) && { opens: wall(week, '10:00'), examMinutes: 90, points: 60 }),
    })),
  });
  const people = firstNames.flatMap((first) =>
    lastNames.map((last) => ({ id: randomUUID(), name: `${first} ${last}` })),
  );
  await database.account.createMany({
    data: people.map((one) => ({ ...one, email: one.id + domain, passwordHash: '' })),
  });
  await database.membership.createMany({
    data: people.map(({ id }, place) => ({
      cohortId,
      accountId: id,
      role: 'learner',
      sharesSince: place === 5 ? null : new Date(),
    })),
  });
  const adjustment = { cohortId, outOf: 10, reason: 'On paper.', fraction: 0, createdAt: new Date() };
  await database.adjustment.createMany({
    data: people.flatMap(({ id: accountId }, place) =>
      term
        .slice(0, weeksPast)
        .flatMap(([assignment], week) =>
          (place + 3 * week) % 11 === 0
            ? []
            : { ...adjustment, accountId, assignment, points: 10 - ((place * week) % 4) },
        ),
    ),
  });
  await database.account.update({ where: { id: stuck.id }, data: { name: 'Zoë Learner' } });
  await failedAnHourAgo(database, stuck, brokenRule, 4);
  return cohortId;
}

/** The words in headings that take two lines, or that their heading cuts off. */
const brokenWords = (page: Page): Promise<string[]> =>
  page.locator('.board thead th').evaluateAll((headings) =>
    headings.flatMap((heading) => {
      const texts = document.createTreeWalker(heading, NodeFilter.SHOW_TEXT);
      const broken: string[] = [];
      for (let text = texts.nextNode(); text; text = texts.nextNode()) {
        if (text.parentElement!.matches('.sr-only')) continue;
        const room = (text.parentElement!.closest('bdi') ?? heading).getBoundingClientRect();
        for (const { 0: word, index } of text.textContent!.matchAll(/\S+/g)) {
          const range = new Range();
          range.setStart(text, index);
          range.setEnd(text, index + word.length);
          const { right, bottom } = range.getBoundingClientRect();
          const lines = new Set(Array.from(range.getClientRects(), ({ top }) => top));
          if (lines.size > 1 || right > room.right + 1 || bottom > room.bottom + 1) broken.push(word);
        }
      }
      return broken;
    }),
  );

/** Whether all four corners are on the screen, and under nothing else. */
const isInView = (element: Locator): Promise<boolean> =>
  element.evaluate((one) => {
    const { left, right, top, bottom } = one.getBoundingClientRect();
    return [left + 2, right - 2].every((x) =>
      [top + 2, bottom - 2].every((y) => one.contains(document.elementFromPoint(x, y))),
    );
  });

const frameOf = (page: Page) => page.locator('.board-frame');
const scrollOf = (page: Page) => frameOf(page).evaluate(({ scrollLeft, scrollTop }) => ({ scrollLeft, scrollTop }));
const nextOf = (page: Page) => page.getByRole('columnheader', { name: /^Due next/ });

test('a board of 20 assignments keeps its words whole, and shows names, totals and what is due next', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const cohort = await storeTerm(database, account, other);
  await page.setViewportSize(laptop);
  const rows = page.locator('.board tbody tr');

  await test.step('what is due next is in view before any script has come', async () => {
    await page.route('**/_next/static/**/*.js', (route) => route.abort());
    await page.goto(`/cohorts/${cohort}`);
    await expect(nextOf(page)).toContainText('Raft');
    await expect.poll(() => isInView(nextOf(page))).toBe(true);
    const painted = await scrollOf(page);
    await page.unrouteAll();
    await page.goto(`/cohorts/${cohort}?sort=name`);
    await expect(rows).toHaveCount(33);
    expect(await scrollOf(page)).toEqual(painted);
  });

  await page.evaluate(() => document.fonts.ready);
  await expect(page.locator('.board thead bdi')).toHaveCount(term.length + 3);
  expect(await brokenWords(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(laptop.width);
  if (process.env.SCREENSHOTS === '1') await page.screenshot({ path: 'test-results/screenshots/board-term-1366.png' });
  await expectAccessible(page);
  await takeScreenshots(page, 'board-term');

  await test.step('the keyboard reaches every cell, with its name, its total and its heading in view', async () => {
    const focused = page.locator(':focus');
    const row = rows.filter({ has: focused });
    await rows.first().getByRole('link').focus();
    const moves = { ArrowRight: 20, ArrowDown: 4, 'Control+End': 1, ArrowUp: 14, ArrowLeft: 19 };
    for (const [key, times] of Object.entries(moves)) {
      for (let time = 0; time < times; time++) {
        await page.keyboard.press(key);
        expect(await isInView(focused), `${key} ${time + 1}`).toBe(true);
      }
      const heading = page
        .getByRole('columnheader')
        .nth(await focused.evaluate((cell: HTMLTableCellElement) => cell.cellIndex));
      for (const part of [row.getByRole('rowheader'), row.locator('[data-stop=met]'), heading])
        expect(await isInView(part), key).toBe(true);
    }
  });

  await test.step('neither a refresh nor a visit to a learner moves the board', async () => {
    await frameOf(page).evaluate((frame) => frame.scrollTo(300, 9999));
    const reason = rows.last().getByRole('button');
    await reason.hover();
    expect(await isInView(page.getByRole('tooltip'))).toBe(true);
    const scrolled = await scrollOf(page);
    await rows.last().getByRole('link').click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Zoë Learner');
    await page.goBack();
    await expect(rows).toHaveCount(33);
    expect(await scrollOf(page)).toEqual(scrolled);

    await page.getByRole('button', { name: 'Rename cohort' }).click();
    await page.getByLabel('Cohort name').press('End');
    await page.keyboard.type(' term\n');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('autumn term');
    expect(await scrollOf(page)).toEqual(scrolled);
  });

  await test.step('a phone opens at what is due next, even if its browser needs a script for that', async () => {
    await page.getByRole('link', { name: 'Cohorts', exact: true }).first().click();
    await page.addStyleTag({ content: '::before { scroll-initial-target: none !important }' });
    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator(`main a[href="/cohorts/${cohort}"]`).click();
    await expect(rows).toHaveCount(33);
    await page.locator('.board').evaluate((board) => board.scrollIntoView());
    for (const part of [nextOf(page), rows.first().getByRole('rowheader'), rows.first().locator('[data-stop=met]')])
      expect(await isInView(part)).toBe(true);
    expect(await brokenWords(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    await expectAccessible(page);
    if (process.env.SCREENSHOTS === '1')
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: `test-results/screenshots/board-term-phone-${colorScheme}.png` });
      }
  });
});
