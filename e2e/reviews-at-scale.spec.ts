// @slow
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('an instructor filters the queue, reuses a remark and accepts a page of explanations', async ({
  signedIn: page,
  account,
  other,
  database,
  browser,
  installation,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const classmates = await Promise.all([1, 2, 3].map(() => makeAccount(database, false)));
  await database.membership.createMany({
    data: classmates.map(({ id }) => ({ cohortId, accountId: id, role: 'learner' })),
  });
  const analysis = await written(database, other.id, 'analysis', 85);
  const ids = await Promise.all(
    [other, ...classmates].map(({ id }, index) => written(database, id, 'explanation', 90 - 10 * index)),
  );
  const filter = `?cohort=${cohortId}&kind=explanation`;
  const remark = 'Say where the vote is kept.';

  await test.step('the filter works without JavaScript, and a quotation links to its report', async () => {
    const context = await browser.newContext({ baseURL: installation.url, javaScriptEnabled: false });
    await signIn(context, installation, account);
    const plain = await context.newPage();
    await plain.goto('/reviews');
    await plain.locator('.queue-filter summary').click();
    await plain.getByRole('link', { name: 'GitHub, 21 October 2018 1', exact: true }).click();
    await expect(plain).toHaveURL(`/reviews/${analysis}?kind=analysis&incident=github-2018-10-21`);
    await expect(plain.getByRole('link', { name: /on github\.blog/ })).toHaveAttribute('href', /#:~:text=/);
    await context.close();
  });

  await test.step('a saved remark goes to the next text within the filter, which passes the analysis', async () => {
    await page.goto(`/reviews${filter}`);
    await expect(page.getByRole('radio').first()).toBeEnabled();
    for (const key of '131s') await page.keyboard.press(key);
    const reasons = page.getByRole('dialog').getByLabel('Reasons');
    await expect(reasons).toHaveAccessibleDescription(/their points for this kata stay at 0 of 1/);
    await reasons.fill(remark);
    await page.keyboard.press('Control+s');
    await expect(page.getByText('Saved. Type / to insert it')).toBeVisible();
    await page.keyboard.press('Control+Enter');
    await expect(page).toHaveURL(`/reviews/${ids[1]}${filter}`);
    await page.getByRole('link', { name: 'Review a page at once' }).click();
    await expect(page.getByRole('button', { name: /^Accept 3 ticked/ })).toBeVisible();
    await page.keyboard.press('j');
    await page.keyboard.press('o');
    await expect(page.getByRole('radio').first()).toBeEnabled();
    for (const key of '131s') await page.keyboard.press(key);
    await page.keyboard.type('Nearly. /vote');
    await expect(page.getByRole('option')).toHaveText([remark]);
    await takeScreenshots(page, 'review-saved-remarks', expectAccessible);
    await page.keyboard.press('Enter');
    await expect(reasons).toHaveValue(`Nearly. ${remark}`);
    await page.keyboard.press('Control+Enter');
  });

  await test.step('an unticked explanation stays unticked on return, and keeps waiting', async () => {
    await expect(page.getByRole('checkbox')).toHaveCount(2);
    await page.getByRole('checkbox').last().uncheck();
    await page.reload();
    await expect(page.getByText('1 left out').filter({ visible: true })).toBeVisible();
    await takeScreenshots(page, 'review-explanations', expectAccessible, { thorough: true });
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('heading', { name: 'That was the last page' })).toBeVisible();
    await expect(page.getByText('You accepted 1 sentence.')).toBeVisible();
    await expect(page.getByRole('navigation', { name: 'Main' }).getByText('Reviews 2 waiting')).toBeVisible();
    const accepted = await database.review.findMany({ where: { reviewerId: account.id, outcome: 'accepted' } });
    expect(accepted.map(({ writingId }) => writingId)).toEqual([ids[2]]);
  });
  for (const classmate of classmates) await removeAccount(database, classmate);
});
