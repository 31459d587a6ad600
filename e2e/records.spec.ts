// @slow
import { mkdirSync } from 'node:fs';
import { catalogue } from '#content/catalogue.ts';
import { isFull } from '#contract/testing/depth.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts, sentence } from './harness/data/cohort.ts';
import { meetAllButOnePass } from './harness/data/completion.ts';
import { onTheClock, passedVerdict, storeJudged } from './harness/data/stored-work.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a learner completes the standard, creates a record, shows it to a visitor and withdraws it', async ({
  signedIn: page,
  account,
  other,
  database,
  anotherBrowser,
  installation,
}) => {
  test.slow();
  const actions = page.getByRole('region', { name: 'Record of completion' });
  await page.goto('/standing');
  await expect(page.getByRole('img', { name: /^0 of 5 requirements met/ })).toBeVisible();
  await expect(actions.getByRole('button')).toHaveCount(0);

  await meetAllButOnePass(database, account);
  await page.reload();
  await expect(page.getByRole('img', { name: /^4 of 5 requirements met/ })).toBeVisible();
  await expect(actions.getByRole('button')).toHaveCount(0);

  await storeJudged(database, await someAttempt(database, account.id, onTheClock()), passedVerdict);
  await page.goto('/standing');
  await expect(page.getByRole('img', { name: /^5 of 5 requirements met/ })).toBeVisible();
  await actions.getByRole('button', { name: 'Create record' }).click();
  const link = actions.getByRole('link', { name: 'Your record' });
  await expect(link).toBeVisible();
  await takeScreenshots(page, 'standing-complete', expectAccessible);
  const path = (await link.getAttribute('href'))!;

  const elsewhere = await anotherBrowser();
  const reader = await elsewhere.newPage();
  await test.step('a visitor sees the record checked against the database, without an email address', async () => {
    await reader.goto(`${path}.`);
    await expect(reader.getByRole('heading', { level: 1 })).toHaveText(account.name);
    await expect(reader.getByText(/^These entries match this site’s records as of .* UTC\.$/)).toBeVisible();
    await expect(reader.locator('[data-check=holds]')).toHaveCount(10);
    await expect(reader.getByText(`by the Quorum Dojo site at ${new URL(reader.url()).host}.`)).toBeVisible();
    await expect(reader.getByText(/^suite \w+ · trace/).first()).toBeHidden();
    expect(await reader.content()).not.toContain(account.email);
    expect(await reader.content()).not.toMatch(/in bulk|pastedPercent/);
    await expect(reader.locator('meta[name=robots]')).toHaveAttribute('content', /noindex/);
    await takeScreenshots(reader, 'record', expectAccessible, { thorough: true });
    mkdirSync('test-results/screenshots', { recursive: true });
    await reader.emulateMedia({ colorScheme: 'dark', media: 'print' });
    const pdf = await reader.pdf({ path: 'test-results/screenshots/record.pdf', preferCSSPageSize: true });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
    await reader.emulateMedia({ colorScheme: null, media: null });
  });

  await test.step('a changed entry says so', async () => {
    const own = { where: { accountId: account.id, kind: 'explanation' as const, kata: 'raft-election' } };
    const { id, text } = await database.writing.findFirstOrThrow(own);
    await database.writing.update({ where: { id }, data: { text: new TextEncoder().encode('{"sentence":"Other."}') } });
    await reader.reload();
    await expect(reader.locator('[data-check=differs]')).toHaveCount(1);
    await database.writing.update({ where: { id }, data: { text } });
  });

  await test.step('a cohort waits for its instructor, whose return leaves the standing and the record alone', async (step) => {
    step.skip(!isFull, 'self-assessed.database.test.ts checks these rules, and reviews.spec.ts returns a text.');
    // A running attempt would be the home page's next step.
    const running = { accountId: account.id, endedAt: null };
    await database.attempt.updateMany({ where: running, data: { endedAt: new Date(), end: 'handed_in' } });
    const cohort = await makeCohort(database, other, account);
    const standing = page.getByRole('region', { name: 'The completion standard' });
    await page.goto('/standing');
    await expect(standing).toContainText(new RegExp(`5 of 5.*3 of 5 in .${cohortName}.*6 texts are awaiting review`));

    const teaching = await anotherBrowser();
    await signIn(teaching, installation, other);
    const instructor = await teaching.newPage();
    await instructor.goto(`/cohorts/${cohort}`);
    await expect(instructor.getByRole('link', { name: 'Review 7' })).toBeVisible();
    const raft = { accountId: account.id, kind: 'explanation' as const, kata: 'raft-election' };
    await instructor.goto(`/reviews/${(await database.writing.findFirstOrThrow({ where: raft })).id}`);
    await expect(instructor.getByText('Self-assessed:')).toHaveCount(7);
    await expect(instructor.getByText('they have seen the key')).toBeVisible();
    await expect(instructor.getByText('0 of 3 marked')).toBeVisible();
    await takeScreenshots(instructor, 'review-self-assessed');
    await expect(instructor.getByRole('radio').first()).toBeEnabled();
    for (const key of '113s') await instructor.keyboard.press(key);
    await instructor.getByRole('dialog').getByLabel('Reasons').fill('Say why two leaders are impossible.');
    await instructor.keyboard.press('Control+Enter');
    await expect(instructor.getByText('Self-assessed:')).toHaveCount(6);
    await teaching.close();

    await page.reload();
    await expect(standing).toContainText(/5 of 5.*3 of 5.*5 texts are awaiting review. 1 text needs a new version/);
    await takeScreenshots(page, 'standing-two-counts', expectAccessible);
    await page.goto('/');
    await page.getByRole('link', { name: 'Read feedback', exact: true }).click();
    await expect(page.getByText('Say why two leaders are impossible.')).toBeVisible();
    await expect(page.getByText('your check still stands')).toBeVisible();
    await takeScreenshots(page, 'sentence-returned-self-assessed');
    const field = page.getByRole('textbox', { name: 'Your sentence' });
    await expect(field).toBeEditable();
    await field.fill(sentence);
    await page.getByRole('button', { name: 'Submit sentence' }).click();
    await expect(page.locator('#sentence .stands').first()).toHaveAttribute('data-state', 'waiting');

    await reader.reload();
    await expect(reader.locator('[data-check=holds]')).toHaveCount(10);
    await page.goto('/standing');
    await expect(page.getByRole('img', { name: /^5 of 5 requirements met/ })).toBeVisible();
  });

  await test.step('a withdrawn record says only that, and an unknown token gives a 404', async () => {
    await actions.getByRole('button', { name: 'Withdraw' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Withdraw record' }).click();
    await expect(actions.getByRole('button', { name: 'Create record' })).toBeVisible();
    await reader.goto(path);
    await expect(reader.getByRole('heading', { level: 1 })).toHaveText('This record was withdrawn');
    await expect(reader.getByText(account.name)).toHaveCount(0);
    for (const token of ['x', 'A'.repeat(22)])
      expect((await reader.request.get(`/records/${token}`)).status()).toBe(404);
  });
  await elsewhere.close();
});

test('a learner finishes a track without a clock, and creates its record by keyboard', async ({
  signedIn: page,
  account,
  database,
}) => {
  await meetAllButOnePass(database, account);
  const solved = catalogue.filter(
    ({ track, slug }) => (track === 'failures' || slug === 'paxos') && slug !== 'outage-postmortem',
  );
  for (const { slug } of solved)
    await storeJudged(database, await someAttempt(database, account.id, { kata: slug }), passedVerdict);
  await page.goto('/standing#records');
  await takeScreenshots(page, 'standing-half', expectAccessible, { thorough: true });
  const track = page.getByRole('region', { name: 'Failures', exact: true });
  await track.getByRole('button', { name: 'Create record' }).press('Enter');
  await expect(track.getByRole('link', { name: 'Your record' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^This is not the site’s record of completion/)).toBeVisible();
  await expect(page.locator('[data-check=holds]')).toHaveCount(4);
  await takeScreenshots(page, 'track-record', expectAccessible);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);

  await page.goto('/standing');
  await track.getByRole('button', { name: 'Withdraw' }).press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Withdraw record' }).press('Enter');
  await expect(track.getByRole('button', { name: 'Create record' })).toBeFocused();
});
