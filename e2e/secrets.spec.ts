import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { catalogue } from '#content/catalogue.ts';
import { canaries, findLeaks } from '#ops/checks/bundle-secrets.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn, type TestAccount } from './harness/data/account.ts';
import { correct } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

// The language service gets the contract, too.
test.use({ languageService: true });

const secret = 'const onlyTheOwnerReadsThis = 1;';

/** Words from Python's starters, contracts and prompts. */
const pythonTexts = ['raise NotImplementedError', '@dataclass', 'local_event', 'voted_for', 'handle_payment'];
/** Words from its tokenizer, checker and formatter. */
const pythonScripts = ['nonlocal', 'publishDiagnostics', '__wbindgen'];
/** Words from Go's starters, contracts and prompts, and one from its tokenizer. */
const goTexts = ['package solution', 'clocks.Process', 'ConcurrentPairs', 'VotedFor', 'HandlePayment', 'complex128'];

/** Stores a submission and a run. */
async function submitted(database: PrismaClient, { id }: TestAccount): Promise<{ submission: string; run: string }> {
  const attempt = await someAttempt(database, id);
  const row = { accountId: id, kata: 'logical-clocks', language: 'typescript', source: Buffer.from(secret) };
  const [submission, run] = await Promise.all([
    database.submission.create({ data: { ...row, attemptId: attempt.id } }),
    database.run.create({ data: row }),
  ]);
  return { submission: submission.id, run: run.id };
}

test('an unknown or unreleased kata gives a 404', async ({ signedIn }) => {
  for (const path of ['/katas/no-such-kata', '/katas/constructor', '/katas/..%2f..%2fpackage.json', '/no-such-page']) {
    const answer = await signedIn.goto(path);
    expect(answer!.status(), path).toBe(404);
    await expect(signedIn.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  }
  await takeScreenshots(signedIn, 'not-found', expectAccessible);
  for (const { slug } of catalogue.filter(({ status }) => status === 'coming'))
    expect((await signedIn.request.get(`/katas/${slug}`)).status(), slug).toBe(404);
});

test(`another learner’s submission gives a 404, as a page and as an event stream`, async ({
  signedIn,
  other,
  database,
}) => {
  const theirs = await submitted(database, other);
  const answers = await Promise.all(
    [theirs.submission, randomUUID(), 'no-uuid'].map(async (id) => {
      const page = await signedIn.request.get(`/katas/logical-clocks?submission=${id}`);
      const events = await signedIn.request.get(`/api/submissions/${id}/events`);
      expect(await page.text()).not.toContain(secret);
      return [page.status(), events.status(), await events.text()];
    }),
  );
  expect(answers).toEqual(answers.map(() => [404, 404, 'Not found.']));
  const run = await signedIn.request.get(`/api/runs/${theirs.run}/events`);
  expect([run.status(), await run.text()]).toEqual([404, 'Not found.']);
});

test('a visitor who is signed out gets no event stream, no page and no judging', async ({
  request,
  account,
  database,
}) => {
  const { submission, run } = await submitted(database, account);
  for (const path of [`/api/submissions/${submission}/events`, `/api/runs/${run}/events`])
    expect((await request.get(path)).status()).toBe(401);
  for (const path of [
    '/katas',
    '/katas/logical-clocks',
    `/katas/logical-clocks?submission=${submission}`,
    '/settings',
  ]) {
    const answer = await request.get(path, { maxRedirects: 0 });
    expect([answer.status(), answer.headers().location], path).toEqual([307, expect.stringMatching(/^\/sign-in/)]);
    expect(await answer.text()).not.toContain(secret);
  }
});

test('the site rejects a forged or altered session', async ({ context, installation, account }) => {
  const forged = { ...installation, authSecret: 'another secret of thirty-two letters' };
  await signIn(context, forged, account);
  expect((await context.request.get('/settings', { maxRedirects: 0 })).status()).toBe(307);
});

test(`a TypeScript learner downloads nothing of the judge, Python or Go before submitting`, async ({
  signedIn: page,
}, testInfo) => {
  const secrets = canaries(join(import.meta.dirname, '..'));
  const workbench = new Workbench(page);
  const answers: Promise<{ url: string; text: string }>[] = [];
  page.on('response', (response) => {
    const url = response.url();
    if (url.startsWith('http') && response.status() === 200)
      answers.push(
        response.text().then(
          (text) => ({ url, text }),
          () => ({ url, text: '' }),
        ),
      );
  });
  await workbench.open();
  await workbench.untilTyped(/TypeScript ready/);
  await workbench.prompt.getByRole('tab', { name: /Hints/ }).click();
  const more = workbench.prompt.getByRole('button', { name: /Show hint/ });
  while (await more.isVisible()) await more.click();
  await workbench.paste(correct);
  await page.keyboard.press(`Control+'`);
  await workbench.expectRun('ran');
  await page.goto('/');
  const texts = await Promise.all(answers);
  const scripts = texts.filter(({ url, text }) => url.includes('/_next/') && text.length > 0);
  expect(scripts.length).toBeGreaterThan(10);
  for (const [index, { url, text }] of texts.entries())
    writeFileSync(testInfo.outputPath(`${index}-${basename(new URL(url).pathname)}.txt`), text);
  expect(findLeaks(testInfo.outputDir, secrets)).toEqual([]);

  const pagesIn = (language: string) =>
    Promise.all(
      ['logical-clocks', 'raft-election', 'idempotent-payments'].map(async (kata) => {
        const url = `/katas/${kata}?language=${language}`;
        return { url, text: await (await page.request.get(url)).text() };
      }),
    );
  const foreign = [...texts, ...(await pagesIn('typescript'))].flatMap(({ url, text }) =>
    [...pythonTexts, ...pythonScripts, ...goTexts]
      .filter((word) => text.includes(word))
      .map((word) => `${word} in ${url}`),
  );
  expect(foreign).toEqual([]);
  expect(texts.map(({ url }) => url).filter((url) => /editor\/(python|pyright|ruff|go\b)/.test(url))).toEqual([]);
});
