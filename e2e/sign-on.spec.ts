// @slow
import { expect, type Page } from '@playwright/test';
import { decodeText } from '#contract/text/codec.ts';
import { makePasswordLink } from '#domain/account/password-link.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { type Member, startProvider } from '#server/people/sign-on/testing/provider.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { follow, press, signInThere, testWithProvider, whoIsIn } from './harness/sign-on.ts';

/** `member` is linked to `account`. */
const test = testWithProvider({ SIGN_ON_DOMAINS: 'example.test' }).extend<{ member: Member }>({
  async member({ provider, database, account }, provide) {
    const member = provider.add({ email: account.email });
    const times = { linkedAt: new Date(), signedOnAt: new Date() };
    await database.identity.create({
      data: { issuer: provider.issuer, subject: member.sub, email: member.email, accountId: account.id, ...times },
    });
    await provide(member);
  },
});
test.describe.configure({ mode: 'default' });

async function signOnAfresh(page: Page, member: Member): Promise<void> {
  await page.context().clearCookies();
  await page.goto('/sign-on?to=/help');
  await signInThere(page, member);
}

async function expectKeptOut(page: Page, message: string): Promise<void> {
  await expect(page.getByRole('main')).toContainText(message);
  expect(await whoIsIn(page)).toBeUndefined();
}

/** Signs in at the provider with the page's cookies, and returns the address of its answer without opening it. */
async function answerFor({ request }: Page, { sub }: Member, start = '/sign-on?for=switch&to=/help'): Promise<URL> {
  const next = async (url: string) => (await request.get(url, { maxRedirects: 0 })).headers()['location']!;
  return new URL(await next(await next(`${(await request.get(start)).url()}?user=${sub}`)));
}

test('a newcomer signs on, lands where they wanted, sets a password, unlinks and links again', async ({
  page,
  provider,
}) => {
  const member = provider.add();
  const password = 'a long enough password';
  await page.goto('/settings');
  await takeScreenshots(page, 'sign-on-sign-in', expectAccessible);
  await follow(page);
  await signInThere(page, member);
  await expectKeptOut(page, `You signed on as Grace Hopper, ${member.email}`);
  await takeScreenshots(page, 'sign-on-create', expectAccessible);
  await press(page, 'Create account');
  await expect(page).toHaveURL('/settings');
  await page.getByText('This is your only way to sign in').scrollIntoViewIfNeeded();
  await takeScreenshots(page, 'sign-on-settings', expectAccessible);

  await page.locator('#password').getByRole('link', { name: 'confirm with Campus ID' }).click();
  await signInThere(page, member);
  await page.getByLabel('New password').fill(password);
  await press(page, 'Set password');
  await expect(page.getByText('Password set.')).toBeVisible();
  await press(page, 'Unlink');
  await takeScreenshots(page, 'sign-on-unlink');
  await page.keyboard.insertText(password);
  await page.keyboard.press('Enter');
  await expect(page.getByText('Unlinked.')).toBeFocused();

  await follow(page, 'Link account');
  await signInThere(page, member);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await press(page, 'Link account');
  await expect(page.getByText(`Linked to Campus ID as ${member.email}`)).toBeVisible();
});

test('a person without a password confirms at the provider, to create a token and to ask for erasure', async ({
  page,
  database,
  member,
  account,
}) => {
  await database.account.update({ where: { id: account.id }, data: { passwordHash: null } });
  await page.goto((await answerFor(page, member, '/sign-on?to=/settings')).href);
  await press(page, 'New token');
  await page.getByRole('form', { name: 'New token' }).getByRole('link').click();
  await signInThere(page, member);
  await page.getByLabel('Token name').fill('Laptop');
  await press(page, 'Create token');
  await expect(page.getByRole('button', { name: 'Copy token' })).toBeVisible();

  // The confirmation runs out while the page is open.
  await database.session.updateMany({ where: { accountId: account.id }, data: { provedAt: new Date(0) } });
  await page.getByText('Request erasure', { exact: true }).click();
  await press(page, 'Send request');
  await expect(page.locator('#erasure')).toContainText('Confirm that it’s you first.');
  await page.locator('#erasure').getByRole('link').click();
  await signInThere(page, member);
  await press(page, 'Send request');
  await expect(page.getByText('is waiting for an operator')).toBeVisible();
});

test('a reset and a new password say what stays linked, and no unfinished sign-on is left behind', async ({
  page,
  context,
  provider,
  database,
  member,
  account,
}) => {
  const { token } = (await makePasswordLink(database, account.id, null)) as { token: string };
  await page.goto(`/password/${token}`);
  await expect(page.getByText('This also unlinks your account from Campus ID.')).toBeVisible();
  await takeScreenshots(page, 'sign-on-reset-unlinks');
  const stranger = provider.add();
  const hasArrival = async () => (await context.cookies()).some(({ name }) => name === 'sign-on-arrival');
  await page.goto((await answerFor(page, stranger, `/sign-on?for=link&reset=${token}`)).href);
  await expectKeptOut(page, `will open the account of ${account.name}, ${account.email}`);

  await page.goto('/settings');
  await page.getByLabel('Email').fill(account.email);
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await press(page, 'Sign in');
  await expect(page).toHaveURL('/settings');
  expect(await hasArrival()).toBe(false);
  await page.locator('#password').getByLabel('Current password').fill(account.password);
  await page.getByLabel('New password').fill('a long enough password');
  await press(page, 'Change password');
  await expect(page.getByText(`still linked to Campus ID as ${member.email}`)).toBeInViewport();
  await takeScreenshots(page, 'sign-on-still-linked');

  await page.request.get((await answerFor(page, stranger, '/sign-on?for=link')).href, { maxRedirects: 0 });
  expect(await hasArrival()).toBe(true);
  await page.getByRole('button', { name: 'account menu' }).click();
  await press(page, 'Sign out');
  await expect(page).toHaveURL('/sign-in');
  expect(await hasArrival()).toBe(false);
});

test('an invited person signs on, and joins only when they say so', async ({ page, provider, database, account }) => {
  const member = provider.add();
  const code = 'QX7M4KDPH2VN';
  const cohortId = await makeCohort(database, account);
  await database.invitation.create({
    data: { cohortId, code, name: 'Grace', email: member.email!, invitedAt: new Date() },
  });
  await page.goto(`/invited/${code}`);
  await takeScreenshots(page, 'sign-on-invited');
  await follow(page);
  await signInThere(page, member);
  await expectKeptOut(page, 'You signed on as Grace Hopper');
  await takeScreenshots(page, 'sign-on-join', expectAccessible);
  const learners = () => database.membership.findMany({ where: { cohortId, role: 'learner' } });
  expect(await learners()).toEqual([]);
  await press(page, 'Join cohort');
  await expect(page).toHaveURL('/');
  expect(await learners()).toMatchObject([{ accountId: await whoIsIn(page) }]);
});

test('a wrong state and a replayed code let nobody in', async ({ page, context, member, account }) => {
  const stale = 'This sign-on has expired, was already used, or began in another browser.';
  const answer = await answerFor(page, member);
  await page.goto(answer.href.replace('state=', 'state=x'));
  await expectKeptOut(page, stale);
  await page.goto(answer.href);
  expect(await whoIsIn(page)).toBe(account.id);

  await context.clearCookies();
  await page.goto(answer.href);
  await expectKeptOut(page, stale);
  const own = await answerFor(page, member);
  own.searchParams.set('code', answer.searchParams.get('code')!);
  await page.goto(own.href);
  await expectKeptOut(page, stale);
});

test('the same subject and address at another issuer open an account only with its password', async ({
  page,
  provider,
  installation,
  database,
  member,
  account,
}) => {
  const another = await startProvider(installation.url);
  const start = (await page.request.get('/sign-on', { maxRedirects: 0 })).headers()['location']!;
  const answer = await answerFor(page, another.add(member), start.replace(provider.issuer, another.issuer)).finally(
    another.stop,
  );
  await page.goto(answer.href);
  await expectKeptOut(page, 'The provider’s answer couldn’t be verified.');

  await database.identity.updateMany({ where: { accountId: account.id }, data: { issuer: another.issuer } });
  await signOnAfresh(page, member);
  await expectKeptOut(page, 'An account with this email already exists.');
  await page.getByLabel('Password', { exact: true }).fill('a guess');
  await press(page, 'Link account');
  await expectKeptOut(page, 'Incorrect email or password.');
  await takeScreenshots(page, 'sign-on-link', expectAccessible);
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await press(page, 'Link account');
  await expect(page).toHaveURL('/help');
  expect(await whoIsIn(page)).toBe(account.id);
});

test('a changed email keeps its account, but unverified, foreign and removed ones are refused', async ({
  page,
  database,
  member,
  account,
  other,
}) => {
  member.email = other.email;
  await signOnAfresh(page, member);
  await expect(page).toHaveURL('/help');
  expect(await whoIsIn(page)).toBe(account.id);

  await signOnAfresh(page, Object.assign(member, { email_verified: false }));
  await expectKeptOut(page, 'The provider hasn’t verified your email address');
  await takeScreenshots(page, 'sign-on-failed', expectAccessible);
  await follow(page, 'Sign in as someone else');
  await signInThere(page, Object.assign(member, { email_verified: true, email: 'ada@elsewhere.test' }));
  await expectKeptOut(page, 'This site only admits accounts of its own organisation.');

  await database.account.update({ where: { id: account.id }, data: { removedAt: new Date() } });
  await signOnAfresh(page, Object.assign(member, { email: account.email }));
  await expectKeptOut(page, 'Your account here was removed.');
});

test('a learner whose session ends during practice signs on in another tab and loses nothing', async ({
  page,
  context,
  database,
  member,
  account,
}) => {
  await someAttempt(database, account.id, { startedAt: new Date() });
  await page.request.get((await answerFor(page, member)).href, { maxRedirects: 0 });
  const workbench = new Workbench(page);
  await workbench.open();
  await database.session.updateMany({ where: { accountId: account.id }, data: { endsBy: new Date() } });
  await workbench.typeLine('// after the end');
  const opened = context.waitForEvent('page');
  await follow(page, 'Sign in from another tab');
  const tab = await opened;
  await follow(tab);
  await expect(tab).toHaveURL('/');
  await tab.close();
  await workbench.expectSaved('saved');
  const drafts = await database.draft.findMany({ where: { attempt: { accountId: account.id } } });
  expect(drafts.map(({ source }) => decodeText(source)).join()).toContain('// after the end');
});

test('a failing provider gives a clear message, and the operator can still sign in and see why', async ({
  page,
  provider,
  database,
  member,
  account,
}) => {
  await page.goto('/sign-on');
  await press(page, 'Cancel');
  await expectKeptOut(page, 'The sign-on was cancelled');
  await database.account.update({ where: { id: account.id }, data: { operator: true } });
  const answer = await answerFor(page, member);
  await provider.whileDown(async () => {
    for (const url of [answer.href, '/sign-on?to=/installation']) {
      await page.goto(url);
      await expectKeptOut(page, 'The sign-on provider isn’t answering.');
    }
    await follow(page, 'Back to sign-in');
    await page.getByLabel('Email').fill(account.email);
    await page.getByLabel('Password', { exact: true }).fill(account.password);
    await press(page, 'Sign in');
    await expect(page.getByRole('region', { name: 'Needs you' })).toContainText('The provider isn’t answering');
    await page.getByRole('region', { name: 'Single sign-on' }).getByText('not working').scrollIntoViewIfNeeded();
    await takeScreenshots(page, 'sign-on-installation', expectAccessible);
  });
});
