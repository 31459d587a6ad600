/** Mail, from a page through the mail worker to a real SMTP server, and back by its link. @slow */
import type { Page } from '@playwright/test';
import { type MailServer, reply, startMailServer } from '#worker/mail/testing/mail-server.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, sentence, written } from './harness/data/cohort.ts';
import { expect, test as base } from './harness/test.ts';

const test = base.extend<object, { mail: MailServer }>({
  mail: [
    async ({}, provide) => {
      const server = await startMailServer();
      await provide(server);
      await server.stop();
    },
    { scope: 'worker' },
  ],
  settings: [
    async ({ mail }, provide) => provide({ SMTP_URL: `${mail.url}?from=dojo@example.test` }),
    { scope: 'worker' },
  ],
  withWorker: [false, { scope: 'worker' }],
});
test.describe.configure({ mode: 'default' });
test.use({ operator: true });

const grace = 'grace@example.test';
const alan = 'alan@example.test';
const password = 'correct horse battery staple';

const press = (page: Page, name: string) => page.getByRole('button', { name }).click();

async function linkIn(mail: MailServer, address: string, words: string): Promise<string> {
  const find = () => mail.to(address).find(({ subject }) => subject?.includes(words));
  await expect.poll(find).toBeDefined();
  return find()!.link;
}

async function askForPassword(page: Page, email: string): Promise<string> {
  await page.goto('/password');
  await page.getByLabel('Email').fill(email);
  await press(page, 'Request reset link');
  return page.getByRole('main').getByRole('status').innerText();
}

test('a learner joins, confirms their address, hears of a review and resets their password by mail', async ({
  signedIn: page,
  account,
  database,
  mail,
  anotherBrowser,
}) => {
  mail.refusals.set(alan, reply(550, '5.1.1 No such <b>user</b> here'));
  await page.goto(`/cohorts/${await makeCohort(database, account)}/people`);
  await page.getByLabel('One person per line').fill(`Grace Hopper <${grace}>\nAlan Turing <${alan}>`);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('2 people will be emailed.')).toBeVisible();
  await takeScreenshots(page, 'mail-preview', expectAccessible);
  await press(page, 'Import 2 people');
  await expect(page.getByRole('row', { name: 'Grace' })).toContainText('Emailed');
  const refused = page.getByRole('row', { name: 'Alan' });
  await expect(refused).toContainText('refused the address (550 5.1.1). It said: No such <b>user</b> here');
  await expect(refused.getByRole('button', { name: 'Copy link' })).toBeVisible();
  await takeScreenshots(page, 'mail-people', expectAccessible);
  mail.refusals.clear();
  await press(page, 'More actions for Alan');
  await press(page, 'Email link');
  await press(page, 'Send');
  await linkIn(mail, alan, 'invited');

  const learner = await (await anotherBrowser()).newPage();
  await learner.goto(await linkIn(mail, grace, 'invited'));
  await learner.getByLabel('Password', { exact: true }).fill(password);
  await learner.keyboard.press('Enter');
  await expect(learner).not.toHaveURL(/invited/);
  const confirmation = await linkIn(mail, grace, 'Confirm');
  await page.goto(confirmation);
  await expect(page.getByRole('heading', { name: 'This link isn’t valid for this account' })).toBeVisible();
  await learner.context().clearCookies();
  const answers = [await askForPassword(learner, grace), await askForPassword(learner, 'nobody@example.test')];
  await learner.goto(confirmation);
  await learner.getByLabel('Email').fill(grace);
  await learner.getByLabel('Password', { exact: true }).fill(password);
  await press(learner, 'Sign in');
  await learner.getByRole('button', { name: 'Confirm address' }).focus();
  await takeScreenshots(learner, 'mail-confirm', expectAccessible);
  await learner.keyboard.press('Enter');
  await expect(learner.getByRole('heading', { name: 'Your address is confirmed' })).toBeVisible();

  const { id } = await database.account.findUniqueOrThrow({ where: { email: grace } });
  await written(database, id, 'explanation', 0);
  await page.goto('/reviews/explanations/raft-election');
  await press(page, 'Accept 1 ticked');
  await learner.goto(await linkIn(mail, grace, 'reviewed'));
  await expect(learner.getByText(sentence).first()).toBeVisible();
  await learner.goto('/settings');
  await learner.getByRole('button', { name: 'Turn notices off' }).press('Enter');
  await expect(learner.getByRole('button', { name: 'Turn notices on' })).toBeFocused();
  await takeScreenshots(learner, 'mail-settings', expectAccessible);

  await learner.context().clearCookies();
  expect(answers).toEqual(Array(2).fill(await askForPassword(learner, grace)));
  const reset = await linkIn(mail, grace, 'Reset');
  // A mail scanner opens it first.
  await fetch(reset);
  await learner.goto(reset);
  await learner.getByLabel('New password', { exact: true }).fill(`another ${password}`);
  await press(learner, 'Set password');
  await expect(learner).toHaveURL('/');
  await learner.goto(reset);
  await expect(learner.getByRole('heading', { name: 'This link has already been used' })).toBeVisible();
  expect(mail.to(grace)).toHaveLength(4);
});

test('pages say that the mail server is down, and the mail goes once it is back', async ({
  signedIn: page,
  account,
  database,
  mail,
}) => {
  const cohortId = await makeCohort(database, account);
  const invited = {
    name: 'Edsger Dijkstra',
    email: 'edsger@example.test',
    code: 'ABCDEFGHJKMN',
    invitedAt: new Date(),
  };
  await database.invitation.create({ data: { cohortId, ...invited } });
  await mail.stop();
  await page.goto(`/cohorts/${cohortId}/people`);
  await press(page, 'Email 1 person');
  await press(page, 'Send');
  await expect(page.getByRole('row', { name: 'Edsger' })).toContainText(
    /Will try again\s*Couldn’t reach the mail server/,
  );

  const earlier = new Date(Date.now() - 11 * 60_000);
  const later = new Date(Date.now() + 11 * 60_000);
  await database.mail.updateMany({ data: { createdAt: earlier, triedAt: earlier, dueAt: later } });
  await page.goto('/installation');
  await expect(page.getByRole('heading', { name: '1 email is held up' })).toBeVisible();
  await press(page, 'Send test email');
  const section = page.getByRole('region', { name: 'Mail' });
  await expect(section).toContainText(/Email failed\s*Couldn’t reach the mail server/);
  await takeScreenshots(page, 'mail-installation', expectAccessible);

  await mail.start();
  await database.mail.updateMany({ data: { dueAt: new Date() } });
  await press(page, 'Send test email');
  await expect(section).toContainText('Emailed');
  expect(await linkIn(mail, account.email, 'Test')).toBe(page.url());
  expect(await linkIn(mail, invited.email, 'invited')).toContain('/invited/ABCD');
});

test('an older account confirms its address without scripts', async ({ browser, installation, other, mail }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  await signIn(context, installation, other);
  const page = await context.newPage();
  await page.goto('/settings');
  await press(page, 'Send confirmation link');
  await page.goto(await linkIn(mail, other.email, 'Confirm'));
  await press(page, 'Confirm address');
  await expect(page.getByRole('heading', { name: 'Your address is confirmed' })).toBeVisible();
  await context.close();
});
