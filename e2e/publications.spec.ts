// @slow
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { submitAnalysis, quotationOf, savedOf, startAnalysis, writeAnalysis } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

const incident = 'github-2018-10-21';

test.describe('an operator', () => {
  test.use({ operator: true });

  test('an operator stores a report for checking quotations, reads it, and undoes a poor import', async ({
    signedIn: page,
    context,
  }) => {
    await page.goto('/publications');
    const row = page.locator(`[data-incident="${incident}"]`);
    const filler = 'The service answered slowly for a while and nobody knew why at first. '.repeat(30);
    const upload = (content: string | Buffer) =>
      row
        .locator('input[type=file]')
        .setInputFiles({ name: 'report', mimeType: 'text/html', buffer: Buffer.from(content) });
    const original = await context.newPage();
    await original.setContent(
      `<title>A slow day</title><p>${filler}</p><p>It was ${goodGithubAnalysis.quotation}.</p>`,
    );
    await upload(await original.pdf());
    await expect(row).toContainText('This is a PDF.');
    const singleFile = await (await context.newCDPSession(original)).send('Page.captureSnapshot');
    await original.close();
    await upload(singleFile.data);
    await expect(row.getByRole('status')).toContainText('Stored “A slow day”');
    await expect(row).toContainText('by Ada Learner');

    // Larger than a server action may be.
    const image = `<img src="data:image/png;base64,${'A'.repeat(byDepth(2.2e6, 11e6))}">`;
    await upload(`<title>Welcome</title><nav>${'Our products '.repeat(30)}</nav>${image}`);
    await expect(page.getByRole('dialog')).toContainText('only menus or a cookie banner');
    await takeScreenshots(page, 'publications-doubt');
    await expect(page.getByRole('button', { name: 'Cancel' })).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Enter');
    await expect(row).toContainText('Stored, 60 words');
    await expect(row.getByRole('button', { name: /Replace/ })).toBeFocused();
    await row.getByRole('button', { name: /Undo import/ }).dblclick();
    await expect(row.getByRole('status')).toContainText('Restored “A slow day”');
    await takeScreenshots(page, 'publications', expectAccessible);

    const writer = await context.newPage();
    await startAnalysis(writer, incident);
    await quotationOf(writer).fill('a line that stands in no report at all');
    await expect(writer.locator('[data-check=verbatim]')).toContainText('Quotation not found in the stored report');
    await quotationOf(writer).fill(`“${goodGithubAnalysis.quotation}”`);
    await expect(writer.locator('[data-check=verbatim]')).toContainText('Quotation found word for word in the report.');
    expect(await writer.content()).not.toContain('nobody knew why at first');

    await row.getByRole('link', { name: 'View text' }).click();
    await expect(page.getByRole('article')).toContainText(goodGithubAnalysis.quotation);
    await takeScreenshots(page, 'publications-text', expectAccessible);
    await page.getByRole('link', { name: 'All publications' }).click();
    await row.getByRole('button', { name: /Remove/ }).click();
    await expect(row).toContainText('Not stored');
  });

  // quotations.database.test.ts checks the same rules.
  test('a wrongly stored report blocks no submission, and flags the quotation until it is replaced @full', async ({
    signedIn: page,
    account,
    other,
    anotherBrowser,
    installation,
    database,
  }) => {
    await makeCohort(database, account, other);
    const store = async (text: string) => {
      const stored = { text: new TextEncoder().encode(text), importedAt: new Date() };
      await database.publisherText.upsert({ where: { incident }, create: { incident, ...stored }, update: stored });
    };
    await store('Accept all cookies to go on reading.');
    const context = await anotherBrowser();
    await signIn(context, installation, other);
    const learner = await context.newPage();
    let id = '';

    await test.step('the learner sees a warning, and submits', async () => {
      await startAnalysis(learner, incident);
      await writeAnalysis(learner, goodGithubAnalysis);
      const told = learner.locator('[data-check=verbatim]');
      await expect(told).toContainText('You can still submit.');
      await expect(savedOf(learner)).toBeVisible();
      await takeScreenshots(learner, 'analysis-not-found', expectAccessible);
      await learner.keyboard.press('Control+Enter');
      await expect(learner.getByRole('dialog').locator('[data-check]')).toHaveText(/Quotation not found/);
      await takeScreenshots(learner, 'analysis-not-found-end', expectAccessible);
      await learner.keyboard.press('Escape');
      id = await submitAnalysis(learner);
      await expect(learner.getByText('Awaiting review', { exact: true })).toBeVisible();
      await expect(learner.locator('[data-flag=quotation]')).toContainText('Not found in the stored report');
      await takeScreenshots(learner, 'writing-not-found', expectAccessible);
    });

    await test.step('the reviewer sees the flag beside the quotation, with a link into the report', async () => {
      await page.goto(`/reviews/${id}`);
      const flag = page.locator('[data-flag=quotation]');
      await expect(flag).toContainText('Not found in the stored report.');
      await expect(flag.getByRole('link')).toHaveAttribute('href', /^https:\/\/github\.blog\/.*#:~:text=unable%20to/);
      await takeScreenshots(page, 'review-not-found', expectAccessible);
      await store(`It was ${goodGithubAnalysis.quotation}.`);
      await page.reload();
      await expect(page.getByText('Found word for word in the report')).toBeVisible();
      await expect(flag).toHaveCount(0);
    });
    await context.close();
    await database.publisherText.deleteMany({ where: { incident } });
    await removeCohorts(database);
  });
});

// access.spec.ts asks for these pages in every role, and secrets.spec.ts for addresses that name nothing.
test('only an operator finds publications, and only for known incidents @full', async ({ signedIn: page }) => {
  for (const path of [
    '/publications',
    '/katas/outage-postmortem/no-such',
    '/writings/no-uuid',
    '/explanations/nothing',
  ])
    expect((await page.goto(path))!.status(), path).toBe(404);
});
