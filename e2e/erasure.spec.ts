// @slow
/** Erasure, as the person and the operator see it. The database tests cover what it finds and what a restore does. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { addToLedger, ledgerIn } from '#domain/erasure/ledger.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { failedAnHourAgo, makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { bringUp } from './harness/installation/bring-up.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

test('a person asks, withdraws, is declined, asks again and is erased after a preview', async ({
  signedIn: page,
  account,
  other,
  anotherBrowser,
  database,
  installation,
}) => {
  await database.account.update({ where: { id: other.id }, data: { name: 'Zofia Quill' } });
  const cohortId = await makeCohort(database, other, account);
  await database.invitation.create({
    data: { cohortId, name: 'Quill, Z.', email: other.email, code: other.id, invitedAt: new Date() },
  });
  await failedAnHourAgo(database, other, 'merge-takes-maximum', 3);
  const writingId = await written(database, account.id, 'explanation', 5);
  const judged = { selfAssessed: false, outcome: 'accepted', marks: {}, remarks: [], reasons: '' } as const;
  await database.review.create({ data: { writingId, reviewerId: other.id, createdAt: new Date(), ...judged } });
  const backups = join(installation.dataDir, 'backups');
  const backup = `before-upgrade-${other.id.slice(0, 8)}.dojo.gz`;
  mkdirSync(backups, { recursive: true });
  await writeBackup({ ...installation, file: join(backups, backup), now: new Date() });

  const browser = await anotherBrowser();
  await signIn(browser, installation, other);
  const own = await browser.newPage();
  const form = own.locator('#erasure');
  const send = async (password: string) => {
    await form.getByLabel('Current password').fill(password);
    await own.keyboard.press('Enter');
  };
  const ask = async () => {
    await own.getByText('Request erasure').press('Enter');
    await send(other.password);
    await expect(own.getByText('Request sent.')).toBeFocused();
  };
  await own.goto(`${installation.url}/settings#erasure`);
  await send('not the password');
  await expect(form.getByLabel('Current password')).toHaveAttribute('aria-invalid', 'true');
  await takeScreenshots(own, 'erasure-ask', expectAccessible);
  await send(other.password);
  await own.getByRole('button', { name: 'Withdraw request' }).click();
  await expect(own.getByText('Request withdrawn.')).toBeFocused();
  await ask();
  await takeScreenshots(own, 'erasure-waiting');

  await page.goto('/installation');
  await expect(page.getByText('1 person has asked to be erased')).toBeVisible();
  await page.goto('/people');
  await takeScreenshots(page, 'erasure-people', expectAccessible);
  await page.getByRole('link', { name: 'Review the request from Zofia Quill' }).click();
  await page.getByLabel('reason to decline').fill('An appeal is <b>open</b>.');
  await page.getByRole('button', { name: 'Decline request' }).click();
  await expect(page.getByText('They have no open request')).toBeVisible();
  await own.goto(`${installation.url}/settings`);
  await expect(own.getByText('An operator declined')).toContainText('An appeal is <b>open</b>.');
  await ask();

  await page.reload();
  const deleted = page.getByRole('region', { name: 'Deleted' });
  await expect(deleted).toContainText('Submissions and their verdicts3');
  await expect(page.getByRole('region', { name: 'Kept' })).toContainText('Reviews they wrote1');
  await expect(page.getByRole('listitem').filter({ hasText: 'Quill, Z.' })).toContainText(other.email);
  await expect(page.getByText('will have no instructor')).toBeVisible();
  await expect(page.getByRole('row', { name: backup })).toContainText('When you delete it');
  await takeScreenshots(page, 'erasure-preview', expectAccessible);
  const erase = async (email: string) => {
    await page.getByLabel('Type their email').fill(email);
    await page.getByRole('button', { name: 'Erase for good' }).click();
  };
  await erase(account.email);
  await expect(page.getByText('That isn’t this account’s email.')).toBeVisible();
  await written(database, other.id, 'explanation', 0);
  await erase(other.email);
  await expect(page.getByText('has changed since the preview')).toBeVisible();
  await expect(deleted).toContainText('Written work1');
  await erase(other.email);
  await expect(page.getByRole('heading', { name: 'Account erased' })).toBeVisible();
  await expect(page.getByRole('row', { name: backup })).toBeVisible();
  await takeScreenshots(page, 'erasure-done', expectAccessible);

  await own.reload();
  await expect(own).toHaveURL(/sign-in/);
  for (const path of ['/people', '/changes', `/writings/${writingId}`]) {
    const html = await (await page.request.get(path)).text();
    expect(html).toMatch(/erased account/i);
    expect(html).not.toContain('Zofia');
  }
});

test('the site erases everyone in its ledger before it serves @full', async ({
  other,
  database,
  installation,
}, info) => {
  const BACKUP_DIR = info.outputPath('backups');
  await addToLedger(ledgerIn(BACKUP_DIR), [other.id]);
  const settings = { BACKUP_DIR, DATABASE_URL: installation.databaseUrl, AUTH_SECRET: installation.authSecret };
  const { down } = await bringUp('after-restore', { settings });
  const left = await database.account.count({ where: { id: other.id } }).finally(down);
  expect(left).toBe(0);
});
