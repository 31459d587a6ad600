import { randomUUID } from 'node:crypto';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { failedVerdict } from './harness/data/failed-verdict.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { passedVerdict, storeJudged } from './harness/data/stored-work.ts';
import { moveToZone, zoneAtNoon } from './harness/data/time.ts';
import { expect, test } from './harness/test.ts';

const { source: broken, killedBy } = mutant('receive-does-not-tick.ts');

test('a learner finds an attempt again, with its drafts and submissions, and compares any two of them @slow', async ({
  signedIn: page,
  account,
  database,
}) => {
  const leaveZone = await moveToZone(page, zoneAtNoon());
  const attempt = await someAttempt(database, account.id);
  const first = await storeJudged(database, attempt, failedVerdict, broken);
  const second = await storeJudged(database, attempt, passedVerdict, correct);
  await database.submission.updateMany({ where: { attemptId: attempt.id }, data: { pastedPercent: 94 } });

  await test.step('a shortcut opens the history, even if the browser cannot name its time zone', async () => {
    await page.addInitScript(() => {
      const { resolvedOptions } = Intl.DateTimeFormat.prototype;
      Intl.DateTimeFormat.prototype.resolvedOptions = function () {
        return { ...resolvedOptions.call(this), timeZone: 'Etc/Unknown' };
      };
    });
    await page.goto('/');
    await page.keyboard.press('g');
    await page.keyboard.press('h');
    await expect(page).toHaveURL('/attempts');
    await expect(page.getByRole('heading', { name: 'Today' })).toBeVisible();
    await expect(page.getByRole('row', { name: /attempt 1/ })).toContainText('Practice, TypeScript');
    await expect(page.getByRole('row', { name: /attempt 1/ })).toContainText(/passed(?!, pasted)/);
    await takeScreenshots(page, 'history', expectAccessible, { thorough: true });
  });

  await test.step('its timeline has every draft and both submissions', async () => {
    await page.getByRole('link', { name: 'Lamport and vector clocks, attempt 1' }).click();
    const timeline = page.getByRole('list', { name: 'Timeline' });
    await expect(timeline.getByRole('listitem').first()).toContainText('Started');
    await expect(timeline.getByRole('link', { name: 'Submission 1' })).toBeVisible();
    const { headline } = (await findShippedRule('logical-clocks', 'own-entry-counts-events'))!;
    await expect(timeline).toContainText(`Failed: ${headline}`);
    await expect(timeline).toContainText('Passed');
    await expect(timeline).not.toContainText('pasted');
    await expect(page.getByRole('combobox', { name: 'Compare' })).toHaveValue(first.id);
    await takeScreenshots(page, 'attempt', expectAccessible);
  });

  await test.step('the learner marks and compares two entries by keyboard', async () => {
    await page.getByRole('link', { name: 'Submission 2' }).focus();
    await page.keyboard.press('c');
    await page.getByRole('link', { name: 'Submission 1' }).focus();
    await page.keyboard.press('c');
    await expect(page.getByRole('button', { name: 'Compare', exact: true })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(new RegExp(`left=${first.id}&right=${second.id}`));
    await page.locator('[data-diff=ready]').waitFor();
    await expect(page.getByRole('status').filter({ hasText: 'differences' })).toContainText('removed');
    await expect(page.locator('.original')).toContainText(`@invariant ${killedBy}`);
    await takeScreenshots(page, 'compare', expectAccessible, { thorough: true });
    await page.keyboard.press('F7');
    await expect(page.locator('.modified .cursor, .modified .focused').first()).toBeAttached();
  });

  await test.step('the learner compares each with an earlier attempt’s draft', async () => {
    const { kata, attemptId } = second;
    const at = new Date(Date.now() - 86_400_000);
    const old = await database.attempt.create({
      data: {
        accountId: account.id,
        kata,
        mode: 'timed',
        number: 2,
        startedAt: at,
        endedAt: at,
        end: 'abandoned',
        contentHash: '',
      },
    });
    const draft = { attemptId: old.id, revision: 1, tab: randomUUID(), language: 'typescript', savedAt: at };
    await database.draft.create({ data: { ...draft, source: Buffer.from('// written the day before') } });
    await page.reload();
    await page.getByRole('combobox', { name: 'Compare' }).selectOption(`${old.id}.d1`);
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await expect(page).toHaveURL(`/attempts/${attemptId}/compare?left=${old.id}.d1&right=${second.id}`);
    await expect(page.locator('.original')).toContainText('// written the day before');
    await expect(page.locator('.compare-heads')).toContainText('Version 1, 0:00 (Timed, second attempt)');
    await takeScreenshots(page, 'compare-attempts', expectAccessible);
    await page.goBack();
  });

  await test.step('a draft opens its source, as a page of its own', async () => {
    await page.goBack();
    // Avoids matching the comparison, which may still be showing.
    await page
      .getByRole('list', { name: 'Timeline' })
      .getByRole('link', { name: /^Version / })
      .first()
      .click();
    await page.locator('[data-source=ready]').waitFor();
    await expect(page.locator('.view-lines')).toContainText('class Process');
    await takeScreenshots(page, 'draft', expectAccessible);
  });

  await test.step('a submission keeps its verdict, its mode and the hints that were open', async () => {
    await page.goto(`/submissions/${first.id}`);
    await expect(page.getByRole('region', { name: 'Source' })).toContainText('class Process');
    await expect(page.locator('[data-verdict=failed]')).toContainText('its own entry stayed 0');
    await expect(page.locator('.facts')).toContainText('Hints used0');
    await takeScreenshots(page, 'submission', expectAccessible);
    await page.goto(`/submissions/${second.id}`);
    await expect(page.locator('.facts'), 'Paste figures are for instructors').not.toContainText('Pasted');
    await page.getByRole('link', { name: 'Compare with previous' }).click();
    await expect(page).toHaveURL(`/submissions/${first.id}/compare/${second.id}`);
    await page.locator('[data-diff=ready]').waitFor();
  });
  await leaveZone();
});

test('history shows a hostile source as shortened text or a file, and hides other people’s work', async ({
  signedIn: page,
  account,
  other,
  database,
  installation,
}) => {
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  const attempt = await database.attempt.create({
    data: {
      accountId: account.id,
      kata: 'logical-clocks',
      mode: 'practice',
      number: 1,
      startedAt: new Date(),
      contentHash: '',
    },
  });
  const source = `</script><b>\u0000\u202E${'!'.repeat(990_000)}`;
  const { id } = await database.submission.create({
    data: {
      accountId: account.id,
      attemptId: attempt.id,
      kata: 'logical-clocks',
      language: 'typescript',
      source: Buffer.from(source),
    },
  });
  await page.goto(`/submissions/${id}`);
  await expect(page.getByRole('region', { name: 'Source' })).toContainText('characters are not shown');
  await expect(page.locator('.source-lines')).toContainText('</script><b>␀⟨U+202E⟩');
  const file = await page.request.get(`/submissions/${id}/source`);
  expect(await file.text()).toBe(source);
  expect(file.headers()).toMatchObject({
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
  });
  expect(file.headers()['content-disposition']).toMatch(/^attachment; /);
  expect(complaints).toEqual([]);

  await page.goto('about:blank');
  await signIn(page.context(), installation, other);
  for (const path of [
    `/submissions/${id}`,
    `/submissions/${id}/source`,
    `/submissions/${id}/compare/${id}`,
    `/attempts/${attempt.id}`,
    `/attempts/${attempt.id}/drafts/1`,
    `/attempts/${randomUUID()}`,
  ])
    expect((await page.request.get(path)).status(), path).toBe(404);
});

test('an open attempt from memory hides old work, in the list and at its address', async ({
  signedIn: page,
  account,
  database,
}) => {
  const common = { accountId: account.id, kata: 'logical-clocks', contentHash: '' };
  const before = new Date(Date.now() - 3_600_000);
  const old = await database.attempt.create({
    data: { ...common, mode: 'practice', number: 1, startedAt: before, endedAt: before, end: 'abandoned' },
  });
  await database.draft.create({
    data: {
      attemptId: old.id,
      revision: 1,
      tab: randomUUID(),
      language: 'typescript',
      source: Buffer.from('const remembered = 1;'),
      savedAt: before,
    },
  });
  const { id } = await database.submission.create({
    data: {
      accountId: account.id,
      attemptId: old.id,
      kata: 'logical-clocks',
      language: 'typescript',
      source: Buffer.from('const remembered = 2;'),
      createdAt: before,
    },
  });
  const memory = await database.attempt.create({
    data: {
      ...common,
      mode: 'from_memory',
      number: 2,
      startedAt: new Date(),
      limitSeconds: 1200,
      deadlineAt: new Date(Date.now() + 1_200_000),
    },
  });
  const hidden = 'Hidden while your from-memory attempt is open.';
  await page.goto('/attempts');
  await expect(page.getByRole('main')).toContainText(hidden);
  await expect(page.getByRole('link', { name: /attempt 1/ })).toHaveCount(0);
  for (const path of [
    `/attempts/${old.id}`,
    `/attempts/${old.id}/drafts/1`,
    `/attempts/${old.id}/compare?left=d1&right=d1`,
    `/submissions/${id}`,
    `/submissions/${id}/compare/${id}`,
  ]) {
    const html = await (await page.request.get(path)).text();
    expect(html, path).toContain(hidden);
    expect(html, path).not.toContain('remembered');
    expect(/<title>.*?<\/title>/.exec(html)![0], path).not.toMatch(/attempt 1/i);
  }
  for (const path of [`/submissions/${id}/source`, `/attempts/${memory.id}/compare?left=${old.id}.d1&right=${id}`])
    expect((await page.request.get(path)).status(), path).toBe(404);
  await page.goto(`/submissions/${id}`);
  await expect(page.getByRole('main')).toContainText(hidden);
  await takeScreenshots(page, 'history-hidden', expectAccessible);
});
