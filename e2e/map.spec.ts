/** The home page's map and calendar, from a newcomer's first visit to a finished map. @slow */
import type { Page } from '@playwright/test';
import { catalogue, judgedKatas } from '#content/catalogue.ts';
import { groupByTrack } from '#content/kata-definition/tracks.ts';
import { dayMs } from '#contract/time-units.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import type { TestAccount } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { meetAllButOnePass } from './harness/data/completion.ts';
import { passedVerdict } from './harness/data/stored-work.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

const tracks = groupByTrack(catalogue);
const nextPanel = (page: Page) => page.getByRole('region', { name: /^(Next|Start with)/ });

async function solve(
  database: PrismaClient,
  { id: accountId }: TestAccount,
  kata: string,
  daysAgo: number,
  timed = false,
) {
  const at = new Date(Date.now() - daysAgo * dayMs);
  const clock = timed && { limitSeconds: 1200, deadlineAt: new Date(at.getTime() + 1_200_000) };
  const times = { startedAt: at, endedAt: at, end: 'handed_in', mode: timed ? 'timed' : 'practice', ...clock } as const;
  const { id } = await database.attempt.create({ data: { accountId, kata, number: 50, contentHash: '', ...times } });
  const code = { accountId, kata, attemptId: id, language: 'typescript', source: new Uint8Array([32]) };
  const verdict = { ...passedVerdict, kata };
  await database.submission.create({ data: { ...code, createdAt: at, judgedAt: at, state: 'done', verdict } });
}

/** The map lies below the first screen. */
async function lookAtBoth(page: Page, name: string): Promise<void> {
  await takeScreenshots(page, name, expectAccessible, { thorough: true });
  await page.locator('[data-kata=global-snapshot]').evaluate((card) => card.scrollIntoView({ block: 'center' }));
  await takeScreenshots(page, `${name}-below`);
}

test('a newcomer sees all katas within two screens, and reaches Paxos by keyboard', async ({ signedIn: page }) => {
  await page.goto('/');
  const map = page.getByRole('region', { name: 'All katas, by track' });
  await expect(map.getByRole('heading', { level: 3 })).toHaveText(tracks.map(({ title }) => title));
  await expect(map.getByRole('heading', { level: 4 })).toHaveText(
    tracks.flatMap(({ katas }) => katas.map(({ title }) => title)),
  );
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(2 * 900);
  const picture = map.locator('[data-kata=paxos] use');
  await expect.poll(() => picture.evaluate((use: SVGUseElement) => use.getBBox().width)).toBeGreaterThan(200);
  await lookAtBoth(page, 'map-empty');

  const loadedAt = () => page.evaluate(() => performance.timeOrigin);
  const before = await loadedAt();
  await map.getByRole('link', { name: 'Raft log replication' }).focus();
  await page.keyboard.press('Tab');
  await expect(page.locator(':focus')).toHaveText('Break it: 3 levels');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main')).toContainText('Consensus · Paxos · Builds on Raft leader election');
  expect(await loadedAt()).toBe(before);
});

test('the next kata follows the learner’s track, with a due repeat beside it', async ({
  signedIn: page,
  account,
  database,
}) => {
  const time = tracks[0]!.katas.map(({ slug }) => slug);
  for (const [index, kata] of [...time, 'idempotent-payments', 'raft-election', 'election-on-etcd'].entries())
    await solve(database, account, kata, 20 - index, kata === 'raft-election');
  await database.attempt.create({
    data: {
      accountId: account.id,
      kata: 'quorum-register',
      number: 1,
      mode: 'practice',
      contentHash: '',
      startedAt: new Date(Date.now() - 30 * dayMs),
    },
  });
  await solve(database, account, 'raft-log', 0);
  await page.goto('/');
  await expect(nextPanel(page)).toContainText(/Explain Raft leader election.*Due for a repeat/);
  await expect(page.getByRole('link', { name: 'Your record: Time and order' })).toHaveAttribute(
    'href',
    '/standing#records',
  );
  await expect(page.locator('[data-kata]:has([data-reached])')).toHaveCount(7);
  await lookAtBoth(page, 'map-half');
});

test('a learner who has solved everything sees five finished tracks', async ({ signedIn: page, account, database }) => {
  await meetAllButOnePass(database, account);
  for (const { slug } of judgedKatas) await solve(database, account, slug, 1, true);
  await page.goto('/');
  await expect(page.getByRole('link', { name: /^Your record: / })).toHaveCount(tracks.length);
  await expect(page.getByRole('main')).toContainText('5 of 5 requirements met');
  await lookAtBoth(page, 'map-complete');
});

test('a student in week 7 sees that week’s homework first, and the past folded', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, other, account);
  const day = (days: number) => new Date(Date.now() + days * dayMs).toISOString().slice(0, 10);
  const weeks = [tracks[0]!, tracks[4]!, tracks[3]!].flatMap(({ katas }) => katas);
  const homework = weeks.map(({ slug, title }, week) => {
    const due = 7 * (week - 6) + 3;
    const dates = { opens: `${day(due - 6)}T09:00`, due: `${day(due)}T23:59`, closes: `${day(due + 7)}T23:59` };
    return { kata: slug, title, points: 10, partial: true, timed: false, latePercent: 50, ...dates };
  });
  const final = {
    kata: 'map-reduce',
    title: 'Final',
    points: 120,
    examMinutes: 90,
    opens: `${day(45)}T10:00`,
    due: `${day(45)}T11:45`,
  };
  const rows = [...homework, final, { kata: 'outage-postmortem', isSet: false }];
  await database.assignment.createMany({ data: rows.map((row) => ({ ...row, cohortId })) });
  for (const week of [0, 1, 3, 5]) await solve(database, account, weeks[week]!.slug, 7 * (6 - week) - 1);

  await page.goto('/');
  await expect(nextPanel(page)).toContainText(/Next: Atomic commit.*Due .*10 points/);
  const course = page.getByRole('region', { name: /^Your course/ });
  await expect(course.getByRole('heading', { level: 4 })).toHaveText([
    ...weeks.slice(6).map(({ title }) => title),
    'Final',
  ]);
  await expect(course.locator('[data-when=next]')).toContainText(/a pass.*10 points/);
  await takeScreenshots(page, 'calendar', expectAccessible, { thorough: true });
  await course.locator('summary').press('Enter');
  await expect(course.locator('[data-when=past]').getByRole('heading')).toHaveText(
    weeks.slice(0, 6).map(({ title }) => title),
  );
  await course.locator('[data-when=past]').evaluate((fold) => fold.scrollIntoView({ block: 'center' }));
  await takeScreenshots(page, 'calendar-past', expectAccessible);
});
