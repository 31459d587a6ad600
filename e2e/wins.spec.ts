// @slow
import { levelSets } from '#content/level-sets.ts';
import { waysToWin } from '#ops/commands/demo/wins.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { passCodingKatas } from './harness/data/completion.ts';
import { expect, test } from './harness/test.ts';

const set = levelSets[0]!;
const { kata, name, levels } = set;
const { title, shortest } = levels[0]!;

test.afterEach(({ database }) => removeCohorts(database));

test('in a cohort a pass opens the levels, and wins show in the list, the standing and the instructor’s pages', async ({
  signedIn: page,
  account,
  other: instructor,
  database,
  installation,
}) => {
  const cohort = await makeCohort(database, instructor, account);
  const section = page.getByRole('region', { name, exact: true });
  const row = page.getByRole('row').filter({ hasText: title }).first();
  const claim = async (number: number, moves: readonly string[]) => {
    const sent = { data: { moves }, headers: { origin: installation.url } };
    return (await page.request.post(`/api/levels/${kata}/${number}/wins`, sent)).status();
  };

  await test.step('before a pass, a level leads to the list, which tells no secret', async () => {
    const html = await (await page.goto(`/break-it/${kata}/1`))!.text();
    await expect(section).toContainText('keeps the levels closed');
    await expect(section.getByRole('link')).toHaveText([/^Open kata/]);
    const secrets = levels.flatMap(({ id, bug, hints }) => [id, bug, ...hints]);
    expect(secrets.filter((secret) => html.includes(secret))).toEqual([]);
    await takeScreenshots(page, 'levels-closed', expectAccessible);
  });

  await test.step('the page after a pass offers the levels, and the list shows the learner’s best', async () => {
    await passCodingKatas(database, account, { bothClocks: true });
    expect(await claim(1, ['x'.repeat(40_000)])).toBe(413);
    expect(await claim(1, (await waysToWin(set, levels[0]!))[1]!)).toBe(200);
    expect(await claim(2, levels[1]!.shortest)).toBe(200);
    await page.goto(`/katas/${kata}/passed`);
    await takeScreenshots(page, 'levels-offered');
    await page.getByRole('link', { name: 'Choose a level' }).press('Enter');
    await expect(row).toContainText(`${shortest.length + 1} (+1 over par)`);
    await expect(section.getByRole('link', { name: 'Play level 3' })).toHaveAttribute('href', `/break-it/${kata}/3`);
    await takeScreenshots(page, 'levels', expectAccessible, { thorough: true });
    await page.getByRole('link', { name: 'Progress' }).click();
    await expect(page.getByRole('heading', { name: 'What to repeat' })).toBeVisible();
    await page.keyboard.type('gb');
    await expect(page).toHaveURL('/break-it');
  });

  await test.step('the instructor sees the wins, and can open a level without a pass', async () => {
    await page.goto('about:blank');
    await signIn(page.context(), installation, instructor);
    await page.goto(`/cohorts/${cohort}`);
    await takeScreenshots(page, 'levels-cohort');
    await page.getByRole('link', { name: 'Levels won' }).click();
    await expect(row.getByRole('cell')).toHaveText([String(shortest.length), '1 of 1', '0']);
    await expect(row.getByRole('link')).toHaveAttribute('href', `/break-it/${kata}/1`);
    await takeScreenshots(page, 'levels-won', expectAccessible, { thorough: true });
    await page.getByRole('region', { name: 'By learner' }).getByRole('link').click();
    await expect(row).toContainText('(+1 over par)');
    await takeScreenshots(page, 'levels-learner', expectAccessible);
    // An instructor has the most tabs, and this is the narrowest window that shows them.
    await page.setViewportSize({ width: 901, height: 900 });
    expect(await page.getByRole('banner').evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
  });
});
