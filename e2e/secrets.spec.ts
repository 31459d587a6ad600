import { randomUUID } from 'node:crypto';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn, type TestAccount } from './harness/data/account.ts';
import { expect, test } from './harness/test.ts';

const secret = 'const onlyTheOwnerReadsThis = 1;';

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

test('an unknown kata gives a 404', async ({ signedIn }) => {
  for (const path of ['/katas/constructor', '/katas/..%2f..%2fpackage.json'])
    expect((await signedIn.request.get(path)).status(), path).toBe(404);
  for (const path of ['/katas/no-such-kata', '/no-such-page']) {
    expect((await signedIn.goto(path))!.status(), path).toBe(404);
    await expect(signedIn.getByRole('heading', { name: 'Page not found' })).toBeVisible();
  }
  await takeScreenshots(signedIn, 'not-found', expectAccessible);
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
