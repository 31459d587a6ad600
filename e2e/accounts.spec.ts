// @slow
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

// In reviews.spec.ts, too, a learner signs in and comes back to a link.
test('a visitor returns to the page they asked for after signing in @full', async ({ page, account }) => {
  await page.goto('/katas/logical-clocks');
  await expect(page).toHaveURL('/sign-in?to=%2Fkatas%2Flogical-clocks');
  await page.getByLabel('Email').fill(account.email);
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/katas/logical-clocks');
});

test('a newcomer corrects their sign-up form, gets an account, and signs out for good', async ({
  page,
  other,
  database,
}, { testId }) => {
  const email = `grace.${testId.slice(-8)}@example.test`;
  await page.goto('/sign-up');
  await takeScreenshots(page, 'sign-up', expectAccessible);
  await page.getByLabel('Name').fill('Grace Newcomer');
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('Password', { exact: true }).fill('too short');
  await page.keyboard.press('Enter');
  const password = page.getByLabel('Password', { exact: true });
  await expect(password).toHaveAccessibleDescription(/12 characters/);
  await expect(password).toBeFocused();
  await expect(page.getByLabel('Name')).toHaveValue('Grace Newcomer');

  await password.fill('a sentence that is fine');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/');
  const cookies = await page.context().cookies();
  await page.getByRole('button', { name: 'account menu for Grace Newcomer' }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(page).toHaveURL('/sign-in');
  // A late response may still carry the cookie.
  await page.context().addCookies(cookies);
  await page.goto('/');
  await page.getByRole('link', { name: 'Sign in' }).click();
  await expect(page).toHaveURL('/sign-in');

  await page.goto('/sign-up');
  await page.getByLabel('Name').fill('Somebody Else');
  await page.getByLabel('Email').fill(other.email.toUpperCase());
  await page.getByLabel('Password', { exact: true }).fill('another sentence of mine');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Email')).toHaveAccessibleDescription(/An account with this email already exists/);
  await database.account.delete({ where: { email } });
});

// lock-out.spec.ts also counts the tries down to the refusal.
test('sign-in counts down the tries left, and then refuses even the right password @full', async ({
  page,
  account,
}) => {
  await page.goto('/sign-in');
  await page.getByLabel('Email').fill(account.email);
  const alert = page.getByRole('main').getByRole('alert');
  for (const left of ['4 tries left', '3 tries left', '2 tries left', '1 try left', 'No tries left']) {
    await page.getByLabel('Password', { exact: true }).fill(`wrong until ${left}`);
    await page.keyboard.press('Enter');
    await expect(alert).toContainText(`Incorrect email or password. ${left}`);
  }
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await page.keyboard.press('Enter');
  await expect(alert).toContainText('Too many tries for this email from your network. Try again in 10 minutes');
  await expect(page).toHaveURL('/sign-in');
});

test('a learner who starts or submits on their session’s last day stays signed in', async ({
  signedIn,
  context,
  installation,
  account,
}) => {
  const expectRenewed = async (): Promise<void> => {
    const cookie = (await context.cookies()).find(({ name }) => name === 'quorum-dojo');
    expect(cookie).toMatchObject({ httpOnly: true, sameSite: 'Lax', path: '/', secure: false });
    expect(cookie!.expires - Date.now() / 1000).toBeGreaterThan(29 * 24 * 3600);
  };
  await signIn(context, installation, account, 29);
  const workbench = new Workbench(signedIn);
  await workbench.open();
  await expectRenewed();
  await workbench.paste('const first = 1;');
  await workbench.expectSaved('saved');

  await signIn(context, installation, account, 29);
  await workbench.submit();
  await workbench.page.keyboard.type(' // and on');
  await workbench.expectVerdict('rejected');
  await expectRenewed();
  await expect(workbench.text).toHaveText('const first = 1; // and on');
});

// lock-out.spec.ts also ends another browser’s session, and session.database.test.ts all of them.
test('signing out everywhere ends the session of another browser at once @full', async ({
  signedIn,
  anotherBrowser,
  installation,
  account,
}) => {
  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const other = await elsewhere.newPage();
  await other.goto('/settings');
  await expect(other.getByRole('heading', { name: 'Settings' })).toBeVisible();

  await signedIn.goto('/settings');
  await takeScreenshots(signedIn, 'settings', expectAccessible, { thorough: true });
  await signedIn.getByRole('button', { name: 'Sign out everywhere' }).click();
  await expect(signedIn).toHaveURL('/sign-in');

  await other.reload();
  await expect(other).toHaveURL(/\/sign-in/);
  await elsewhere.close();
});

// session.database.test.ts checks the same rule.
test('a new password ends every session but the one in which it was chosen @full', async ({
  signedIn,
  anotherBrowser,
  installation,
  account,
}) => {
  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  await signedIn.goto('/settings');
  await signedIn.getByLabel('Current password').first().fill(account.password);
  await signedIn.getByLabel('New password').fill('a sentence that is newer');
  await signedIn.getByRole('button', { name: 'Change password' }).click();
  await expect(signedIn.getByText('Password changed. You’ve been signed out everywhere else.')).toBeVisible();
  await signedIn.reload();
  await expect(signedIn).toHaveURL('/settings');

  const other = await elsewhere.newPage();
  await other.goto('/settings');
  await expect(other).toHaveURL(/\/sign-in/);
  await elsewhere.close();
});

test('a learner changes their name and, with their password, their e-mail', async ({ signedIn, account, other }) => {
  await signedIn.goto('/settings');
  await signedIn.getByRole('button', { name: 'Change name' }).click();
  await expect(signedIn.getByLabel('New name')).toBeFocused();
  await signedIn.getByLabel('New name').fill('Grace Newly-Wed');
  await signedIn.keyboard.press('Enter');
  await expect(signedIn.getByText('Name changed.')).toBeFocused();
  await expect(signedIn.getByRole('button', { name: 'account menu for Grace Newly-Wed' })).toBeVisible();

  await signedIn.getByRole('button', { name: 'Change email' }).click();
  const email = signedIn.getByLabel('New email');
  await email.fill(other.email);
  await signedIn.getByLabel('Current password').first().fill(account.password);
  await signedIn.keyboard.press('Enter');
  await expect(email).toHaveAccessibleDescription(
    'Another account, possibly a removed one, already uses this email. Change that account’s email first.',
  );
  await expect(email).toBeFocused();
  await expect(email).toHaveValue(other.email);
  await expect(signedIn.getByLabel('Current password').first()).toHaveValue('');
  await takeScreenshots(signedIn, 'settings-e-mail', expectAccessible);
  await email.fill(`new.${account.email}`);
  await signedIn.getByLabel('Current password').first().fill(account.password);
  await signedIn.keyboard.press('Enter');
  await expect(signedIn.getByText('Email changed.')).toBeFocused();
  await expect(signedIn.getByRole('main')).toContainText(`new.${account.email}`);
});

test.describe('an operator', () => {
  test.use({ operator: true });

  test('an operator removes an account, which is locked out until it is restored', async ({
    page,
    context,
    account,
    other,
    anotherBrowser,
    installation,
    database,
  }) => {
    await database.account.update({ where: { id: other.id }, data: { name: 'Mallory Learner' } });
    const elsewhere = await anotherBrowser();
    await signIn(elsewhere, installation, account);
    const operator = await elsewhere.newPage();
    await signIn(context, installation, other);
    await someAttempt(database, other.id);
    await new Workbench(page).open();

    await operator.goto('/people');
    await takeScreenshots(operator, 'people', expectAccessible, { thorough: true });
    const line = operator.getByRole('row', { name: other.email });
    await line.getByRole('button', { name: 'Manage Mallory Learner' }).click();
    const dialog = operator.getByRole('dialog', { name: 'Mallory Learner' });
    await expect(dialog).toContainText(other.email);
    await takeScreenshots(operator, 'manage-account', expectAccessible);
    await dialog.getByRole('button', { name: 'Remove account' }).click();
    await expect(line).toContainText('Removed');
    const restore = line.getByRole('button', { name: 'Restore Mallory Learner' });
    await expect(restore).toBeFocused();

    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('region', { name: 'Verdict', exact: true }).getByRole('alert')).toContainText(
      'You’re signed out.',
    );
    await page.goto('/sign-in');
    await page.getByLabel('Email').fill(other.email);
    await page.getByLabel('Password', { exact: true }).fill(other.password);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('main').getByRole('alert')).toContainText('Incorrect email or password.');

    await restore.click();
    await operator.getByRole('button', { name: 'Restore account' }).click();
    await expect(line).toContainText('Learner');
    await page.getByLabel('Password', { exact: true }).fill(other.password);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/');
    await elsewhere.close();
  });
});

// access.spec.ts asks for this page in every role.
test('the People page gives a learner a 404 @full', async ({ signedIn }) => {
  expect((await signedIn.goto('/people'))!.status()).toBe(404);
  await expect(signedIn.getByRole('heading', { name: 'Page not found' })).toBeVisible();
});
