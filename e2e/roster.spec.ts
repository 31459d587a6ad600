// @slow
import type { BrowserContext, Page } from '@playwright/test';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

// `signedIn` is the instructor. `other` has an account but no cohort.
test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

const password = 'a sentence that is fine';

/** As a spreadsheet of Western Europe saves it: semicolons and Windows-1252. Rows 3 and 5 are bad. */
const roster = Buffer.from(
  'Name;Vorname;E-Mail\r\nMöller;Kerstin;kerstin@example.test\r\nCarvalho;Inês;ines.example.test\r\nHopper;Grace;grace@example.test\r\nMöller;Kerstin;kerstin@example.test\r\n',
  'latin1',
);

async function paste(page: Page, list: string): Promise<void> {
  await page.getByLabel('One person per line').fill(list);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('heading', { name: 'Preview' })).toBeVisible();
}

async function copyLink(page: Page, context: BrowserContext, name: string): Promise<string> {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const row = page.getByRole('row', { name });
  await row.getByRole('button', { name: `Copy link for ${name}` }).click();
  await expect(row.getByText('Copied')).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function removeNewcomer(database: PrismaClient, email: string): Promise<void> {
  await removeAccount(database, await database.account.findUniqueOrThrow({ where: { email } }));
}

test('an instructor mends and imports a roster, and a learner joins by link and sees what is due', async ({
  signedIn: page,
  context,
  anotherBrowser,
  account,
  database,
}) => {
  const cohort = await makeCohort(database, account);
  await database.assignment.create({ data: { cohortId: cohort, kata: 'raft-election', due: '2098-03-12T12:00' } });
  await page.goto(`/cohorts/${cohort}`);
  await page.getByRole('main').getByRole('listitem').getByRole('link', { name: 'Invite people' }).click();
  await page
    .getByLabel('Roster file', { exact: true })
    .setInputFiles({ name: 'roster.csv', mimeType: 'text/csv', buffer: roster });
  const mistyped = page.getByLabel('Email in row 3');
  await expect(mistyped).toHaveAccessibleDescription('The email is missing an @.');
  await expect(mistyped).toBeFocused();
  await expect(page.getByLabel('Email in row 5')).toHaveAccessibleDescription('Same email as row 2.');
  await takeScreenshots(page, 'roster', expectAccessible, { thorough: true });
  const importing = page.getByRole('button', { name: 'Import 2 people' });
  await expect(importing).toHaveAttribute('aria-disabled', 'true');

  await mistyped.fill('ines@example.test');
  // Corrections survive a reload.
  await page.reload();
  await expect(mistyped).toHaveValue('ines@example.test');
  expect(await database.invitation.count({ where: { cohortId: cohort } })).toBe(0);
  await page.getByRole('button', { name: 'Skip row 5' }).click();
  await page.getByRole('button', { name: 'Import 3 people' }).click();
  await expect(page.getByText('3 people added.')).toBeVisible();
  await takeScreenshots(page, 'roster-links', expectAccessible);
  const link = await copyLink(page, context, 'Inês Carvalho');

  const elsewhere = await anotherBrowser();
  const learner = await elsewhere.newPage();
  await learner.goto(link);
  await expect(learner.getByLabel('Name')).toHaveValue('Inês Carvalho');
  await takeScreenshots(learner, 'invited', expectAccessible);
  await learner.getByLabel('Password', { exact: true }).fill(password);
  await learner.keyboard.press('Enter');
  await expect(learner).toHaveURL('/');
  await expect(learner.locator('.calendar [data-date=due]')).toContainText(/Due \w+ 1\d Mar 2098/);
  await expect(page.getByRole('row', { name: 'Inês Carvalho' })).toContainText('Joined');
  await expect(page.getByText('1 of 3 have joined.')).toBeVisible();

  await learner.goto(link);
  await expect(learner.getByRole('main').getByRole('alert')).toHaveText('You’re already in this cohort.');
  await elsewhere.clearCookies();
  await learner.goto(link);
  await expect(learner.getByRole('main').getByRole('alert')).toContainText('This link has already been used.');
  await page.goto(`/cohorts/${cohort}`);
  await expect(page.getByText('3 people have personal links. 1 has joined.')).toBeVisible();
  await elsewhere.close();
  await removeNewcomer(database, 'ines@example.test');
});

test('a person with an account sees whose invitation it is, and joins with that account', async ({
  signedIn: page,
  context,
  anotherBrowser,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account);
  await page.goto(`/cohorts/${cohort}/people`);
  await paste(page, 'Grace Hopper <grace@example.test>');
  await page.keyboard.press('Control+Enter');
  const link = await copyLink(page, context, 'Grace Hopper');

  const elsewhere = await anotherBrowser();
  const learner = await elsewhere.newPage();
  await learner.goto(link);
  await learner.getByRole('link', { name: 'I have an account' }).click();
  await expect(learner.getByRole('heading', { name: 'Sign in' })).toBeVisible();
  await learner.getByLabel('Email').fill(other.email);
  await learner.getByLabel('Password', { exact: true }).fill(other.password);
  await learner.keyboard.press('Enter');
  await expect(learner).toHaveURL(link);
  await expect(learner.getByText('This link belongs to Grace Hopper, grace@example.test.')).toBeVisible();
  await learner.getByRole('button', { name: 'Join cohort' }).click();
  await expect(learner).toHaveURL('/');
  await learner.goto('/settings');
  await expect(learner.getByText(cohortName)).toBeVisible();
  await elsewhere.close();
  // On a phone as well: it is how an instructor finds the account.
  await page.setViewportSize({ width: 390, height: 844 });
  const joinedAs = page.getByText(`joined as ${other.email}`).filter({ visible: true });
  await expect(joinedAs).toBeInViewport({ ratio: 1 });
  await takeScreenshots(page, 'roster-joined', expectAccessible);
});

// The first test imports a list too, and rosters.database.test.ts checks each of these rules.
test('a second import corrects an address and marks leavers, and a replaced link says so @full', async ({
  signedIn: page,
  context,
  anotherBrowser,
  account,
  database,
}) => {
  const cohort = await makeCohort(database, account);
  await page.goto(`/cohorts/${cohort}/people`);
  await paste(
    page,
    'Ada Lovelace <ada@exmaple.test>\nGrace Hopper <grace@example.test>\nAlan Turing <alan@example.test>',
  );
  await page.keyboard.press('Control+Enter');
  const link = await copyLink(page, context, 'Ada Lovelace');

  await paste(page, 'Ada Lovelace <ada@example.test>\nGrace Hopper <grace@example.test>');
  await expect(page.getByRole('checkbox', { name: /ada@example.test, previously ada@exmaple.test/ })).toBeChecked();
  await expect(page.getByText('1 person invited earlier is not on this list')).toBeVisible();
  await takeScreenshots(page, 'roster-again', expectAccessible);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('1 person updated, 1 person no longer on the list.')).toBeVisible();
  await expect(page.getByRole('row', { name: 'Alan Turing' })).toContainText('not on the latest list');
  expect(await copyLink(page, context, 'Ada Lovelace')).toBe(link);

  await page.getByRole('button', { name: 'More actions for Ada Lovelace' }).click();
  await page.getByRole('button', { name: 'Replace link' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Replace' }).click();
  await expect(page.getByText('Ada Lovelace has a new link.')).toBeVisible();
  const elsewhere = await anotherBrowser();
  const learner = await elsewhere.newPage();
  await learner.goto(link);
  await expect(learner.getByRole('main').getByRole('alert')).toContainText('This link was replaced');
  await elsewhere.close();
});

test('an instructor picks the address column, edits and skips rows, and includes a dropped student', async ({
  signedIn: page,
  account,
  database,
}) => {
  const cohortId = await makeCohort(database, account);
  await page.goto(`/cohorts/${cohortId}/people`);
  const rows = [
    'Student ID,Last Name,First Name,Email 1,Email 2,Section,Lab,Status,Username',
    '0041,Lovelace,Ada,annabella@home.test,ada@example.test,A,L1,Enrolled,alovelace',
    '0042,Hopper,Grace,mary@home.test,grace@example.test,A,L2,Dropped,ghopper',
    '0043,Turing,Alan,ethel@home.test,alan@example.test,B,L1,Enrolled,aturing',
    '0044,Liskov,Barbara,jane@home.test,barbara@example.test,B,L2,Enrolled,bliskov',
  ];
  await paste(page, rows.join('\n'));
  await expect(page.getByRole('button', { name: 'Import 0 people' })).toHaveAttribute('aria-disabled', 'true');
  await page.getByRole('button', { name: 'Email 2 ada@example.test' }).click();
  await expect(page.getByRole('table', { name: 'Set aside' })).toContainText('Dropped');
  await page.getByRole('button', { name: 'Edit row 2' }).click();
  await expect(page.getByLabel('Name in row 2', { exact: true })).toBeFocused();
  await page.getByLabel('Name in row 2', { exact: true }).fill('Ada King');
  await page.getByRole('button', { name: 'Skip row 4' }).click();
  await takeScreenshots(page, 'roster-columns', expectAccessible);

  // The list and its edits survive both a reload and another choice of columns.
  await page.reload();
  await page.getByLabel('Section from').selectOption('Lab');
  await expect(page.getByLabel('Section in row 2')).toHaveValue('L1');
  await page.getByRole('button', { name: 'Include row 3' }).click();
  await page.getByRole('button', { name: 'Import 3 people' }).click();
  await expect(page.getByRole('row', { name: 'Ada King' })).toContainText('0041');
  expect(await database.invitation.findMany({ where: { cohortId }, orderBy: { name: 'asc' } })).toMatchObject([
    { name: 'Ada King', email: 'ada@example.test', studentId: '0041', username: 'alovelace', section: 'L1' },
    { name: 'Barbara Liskov', email: 'barbara@example.test', studentId: '0044', section: 'L2' },
    { name: 'Grace Hopper', email: 'grace@example.test', studentId: '0042', section: 'L2' },
  ]);
});
