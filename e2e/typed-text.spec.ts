// @slow
import { takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a person signs up and in although their name and address hold invisible marks', async ({
  page,
  context,
  other,
  database,
}) => {
  const email = `admin-${other.id.slice(-8)}@localhost`;
  const submit = async (pasted: string) => {
    // The button only works once the page's scripts have loaded.
    await expect(async () => {
      await page.getByRole('button', { name: 'Show password' }).click();
      await expect(page.getByRole('button', { name: 'Show password', pressed: true })).toBeVisible({ timeout: 500 });
    }).toPass();
    await page.getByLabel('Email').fill(pasted);
    await page.getByLabel('Password', { exact: true }).fill(other.password);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/');
  };
  await page.goto('/sign-up');
  await page.getByLabel('Name').fill('\u202BAd\u200Bmin\u202C');
  await submit(`\u200E${email}\u200B`);
  const account = await database.account.findUniqueOrThrow({ where: { email } });
  expect(account.name).toBe('Admin');

  await context.clearCookies();
  await page.goto('/sign-in');
  await submit(`Admin <${email}>`);
  await removeAccount(database, account);
});

test('a join code works as a mangled link, pasted or opened, and so does an invitation', async ({
  signedIn: page,
  other,
  database,
  baseURL,
}) => {
  const cohortId = await makeCohort(database, other);
  const { joinCode } = await database.cohort.findUniqueOrThrow({ where: { id: cohortId } });
  const link = `${baseURL}/join/${joinCode.slice(0, 4)}–${joinCode.slice(4)}.`;
  const paste = async (text: string) => {
    await page.goto('/join');
    await page.getByLabel('Join code').fill(text);
    await takeScreenshots(page, 'join-pasted');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { level: 1 })).toContainText(cohortName);
  };
  await page.goto(link);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(cohortName);
  await paste(`“${link}”`);

  const code = `${joinCode}ABCD`;
  await database.invitation.create({
    data: { cohortId, code, email: 'ada@campus', name: 'Ada', invitedAt: new Date() },
  });
  await paste(`${baseURL}/invited/${code}.`);
  await expect(page).toHaveURL(`/invited/${code}`);
});
