// @slow
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { workedReport } from '#content/katas/outage-postmortem/worked-analysis.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { answersOf, submitAnalysis, writeAnalysis } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

const title = 'Checkout stalled for 47 minutes on 3 March';
const quotation = 'We assumed that a call to the ledger either answers or fails';
const report = [
  'At 09:12 the ledger’s primary began to answer in 28 seconds instead of 40 ms. Its health check reads no data, so it kept passing.',
  `${quotation}. Checkout had no timeout, and all 200 of its workers were waiting by 09:14.`,
  'An engineer promoted the replica by hand at 09:59. <img src=x onerror=alert(1)>',
].join('\n\n');
const key =
  '1. Latency is zero.\n2. The design expected crashes, and got a slow node.\n4. The health check was correct but unhelpful.';

test.afterEach(({ database }) => removeCohorts(database));

test('an instructor sets an incident of their own, and reviews a learner’s analysis against its key', async ({
  signedIn: page,
  account,
  other,
  database,
  installation,
  anotherBrowser,
}) => {
  const cohort = await makeCohort(database, account, other);

  await test.step('the instructor adds it, and a refusal or a question keeps what they typed', async () => {
    await page.goto(`/cohorts/${cohort}/incidents`);
    await page.getByRole('link', { name: 'Add an incident' }).click();
    await page.getByLabel('Title', { exact: true }).fill(title);
    await page.getByLabel('Text of the report').fill(report);
    await page.getByLabel('Key', { exact: true }).fill(key);
    await page.getByText('3. The part that time played').click();
    await page.getByRole('radiogroup', { name: 'A clock misled' }).getByText('Right').click();
    await page.getByLabel('Why: The order of events mattered').fill('<b>Nothing</b> raced.');
    const link = page.getByLabel('Link to the report');
    await link.fill('javascript:alert(1)');
    await page.getByRole('button', { name: 'Add incident' }).click();
    await expect(link).toBeFocused();
    await expect(link).toHaveAccessibleDescription(/starts with https:/);
    await takeScreenshots(page, 'own-incident-form', expectAccessible);
    await link.fill('https://wiki.example.test/incidents/42');
    await link.press('Enter');
    await expect(page.getByRole('checkbox', { name: title })).toBeChecked();
  });

  await test.step('the instructor ticks it and one more', async () => {
    await page.getByRole('button', { name: 'Untick all' }).click();
    await page.getByRole('button', { name: 'Save choice' }).click();
    const status = page.getByRole('main').getByRole('status');
    await expect(status).toContainText('Tick at least two incidents');
    await page.getByRole('checkbox', { name: /^GitHub, 21 October 2018/ }).press('Space');
    await page.keyboard.press('Enter');
    await expect(status).toContainText('Saved.');
    await takeScreenshots(page, 'own-incident-choice', expectAccessible);
  });

  const writing = await test.step('the learner reads it beside their answers, and quotes it', async () => {
    const browser = await anotherBrowser();
    await signIn(browser, installation, other);
    const learner = await browser.newPage();
    await learner.goto(`${installation.url}/katas/outage-postmortem`);
    const set = learner.getByRole('region', { name: /^Set for/ });
    await expect(set.getByRole('listitem')).toHaveCount(2);
    await takeScreenshots(learner, 'own-incident-list');
    await set.getByRole('link', { name: title }).click();
    await expect(learner.getByRole('link', { name: 'Read on wiki.example.test' })).toHaveAttribute('rel', /noreferrer/);
    await takeScreenshots(learner, 'own-incident-start');
    await learner.getByRole('button', { name: 'Start the 60-minute clock' }).click();
    await expect(answersOf(learner).first()).toBeEditable();
    await expect(learner.getByText('<img src=x onerror=alert(1)>')).toBeVisible();
    await writeAnalysis(learner, { ...goodGithubAnalysis, quotation });
    await expect(learner.locator('[data-check=verbatim]')).toContainText('Quotation found word for word');
    await takeScreenshots(learner, 'own-incident-desk');
    expect(await learner.content()).not.toContain('correct but unhelpful.');
    return submitAnalysis(learner);
  });

  await page.goto(`/reviews/${writing}`);
  await expect(page).toHaveTitle(new RegExp(title));
  await expect(page.getByText('The design expected crashes, and got a slow node.')).toBeVisible();
  await expect(page.locator('.key-reply[data-verdict=wrong]')).toContainText('<b>Nothing</b> raced.');
  await takeScreenshots(page, 'own-incident-review');
});

test('a learner analyses an outage of their own choice, and their instructor reads its link and allows points @full', async ({
  signedIn: page,
  account,
  other,
  database,
  installation,
  anotherBrowser,
}) => {
  const cohort = await makeCohort(database, other, account);
  const link = page.getByLabel('Link to the report');

  await test.step('the learner adds it, and a refusal keeps what they typed', async () => {
    await page.goto('/katas/outage-postmortem');
    await page.getByText('An outage of your own choice', { exact: true }).click();
    await expect(page.getByText(/earns no points in/)).toBeVisible();
    await page.getByLabel('Title', { exact: true }).fill(title);
    await link.fill(workedReport.url);
    await page.getByRole('button', { name: 'Add outage' }).click();
    await expect(link).toHaveAccessibleDescription(/worked example/);
    await expect(link).toBeFocused();
    await link.fill('https://aws.amazon.com/de/message/41926/');
    await link.press('Enter');
    await expect(page.getByText(/^This looks like “.*S3/)).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(page.getByRole('link', { name: 'Yes, open it' })).toBeFocused();
    await takeScreenshots(page, 'personal-incident-form', expectAccessible);
    await page.getByRole('button', { name: 'No, add mine' }).press('Enter');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
    await expect(page.getByText(/earns no points in/)).toBeVisible();
  });

  await test.step('the learner corrects the link', async () => {
    await page.getByText('Edit the title or link').click();
    await link.fill('https://wiki.example.test/42');
    await link.press('Enter');
    await expect(page.getByRole('link', { name: 'Read on wiki.example.test' })).toHaveAttribute('rel', /noreferrer/);
    await takeScreenshots(page, 'personal-incident-start', expectAccessible);
  });

  await page.getByRole('radio', { name: /^Timed/ }).check();
  await page.getByRole('button', { name: 'Start the 60-minute clock' }).click();
  await expect(answersOf(page).first()).toBeEditable();
  await writeAnalysis(page, goodGithubAnalysis);
  const writing = await submitAnalysis(page);

  const browser = await anotherBrowser();
  await signIn(browser, installation, other);
  const instructor = await browser.newPage();
  await instructor.goto(`${installation.url}/reviews/${writing}`);
  await expect(instructor).toHaveTitle(new RegExp(title));
  await expect(instructor.getByRole('link', { name: 'Read it on wiki.example.test' })).toBeVisible();
  await takeScreenshots(instructor, 'personal-incident-review');
  await instructor.goto(`${installation.url}/cohorts/${cohort}/incidents`);
  const tick = instructor.getByRole('checkbox', { name: /own choice earns points/ });
  await tick.check();
  await instructor.getByRole('button', { name: 'Save choice' }).click();
  await expect(instructor.getByRole('main').getByRole('status')).toContainText('Saved.');
  await expect(tick).toBeChecked();
});
