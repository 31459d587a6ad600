/** Everything at once, as an institution runs it: HTTPS, a provider on another site, mail, and no passwords. @slow */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { choosePort } from '#prisma/free-port.ts';
import { allRows } from '#prisma/testing/tables.ts';
import { startProvider, type TestProvider } from '#server/people/sign-on/testing/provider.ts';
import { type MailServer, startMailServer } from '#worker/mail/testing/mail-server.ts';
import { makeCohort } from './harness/data/cohort.ts';
import { makeCertificate, startHttpsProxy } from './harness/installation/https.ts';
import { follow, press, signInThere } from './harness/sign-on.ts';
import { expect, test as base } from './harness/test.ts';

const test = base.extend<object, { campus: { port: number; url: string; provider: TestProvider; mail: MailServer } }>({
  campus: [
    async ({}, provide) => {
      const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-https-'));
      const certificate = makeCertificate(folder);
      const port = await choosePort();
      // The installation inherits it.
      process.env['NODE_EXTRA_CA_CERTS'] = certificate.certFile;
      const proxy = await startHttpsProxy(certificate, port);
      const provider = await startProvider(proxy.url, 'localhost', certificate);
      const mail = await startMailServer();
      await provide({ port, url: proxy.url, provider, mail });
      proxy.close();
      provider.stop();
      await mail.stop();
      rmSync(folder, { recursive: true });
    },
    { scope: 'worker' },
  ],
  settings: [
    async ({ campus: { port, url, provider, mail } }, provide) =>
      provide({
        ...provider.settings,
        PORT: String(port),
        PUBLIC_URL: url,
        SIGN_UP: 'closed',
        SIGN_ON_NAME: 'Campus ID',
        SIGN_ON_ONLY: '1',
        SMTP_URL: `${mail.url}?from=dojo@example.test`,
      }),
    { scope: 'worker' },
  ],
});
test.use({ operator: true });

test('a learner is invited by mail, signs on, submits with a token and is erased without a trace @full', async ({
  browser,
  campus: { url, provider, mail },
  installation,
  database,
  account,
  other,
}) => {
  const newPage = async () => (await browser.newContext({ baseURL: url, ignoreHTTPSErrors: true })).newPage();
  const operator = await newPage();
  const learner = await newPage();
  const name = 'Zofia Quill';
  const email = 'zq@example.test';
  const marker = 'a-marker-in-her-code';
  const member = provider.add({ name, email });
  await operator.goto(`/cohorts/${await makeCohort(database, account, other)}/people`);
  await follow(operator, 'Sign in as an operator');
  await operator.getByLabel('Email').fill(account.email);
  await operator.getByLabel('Password', { exact: true }).fill(account.password);
  await press(operator, 'Sign in');
  await operator.getByLabel('One person per line').fill(`${name} <${email}>`);
  await operator.getByRole('button', { name: 'Preview list' }).click();
  await operator.getByRole('button', { name: 'Import 1 person' }).click();

  await expect.poll(() => mail.to(email)).toHaveLength(1);
  await learner.goto(mail.to(email)[0]!.link);
  await follow(learner);
  await signInThere(learner, member);
  await press(learner, 'Join cohort');
  await expect(learner).not.toHaveURL(/invited/);
  await learner.goto('/settings');
  await expect(learner.getByText('Your address is confirmed.')).toBeVisible();
  await press(learner, 'New token');
  await follow(learner, 'confirm with Campus ID');
  await signInThere(learner, member);
  await learner.getByLabel('Token name').fill('Laptop');
  await press(learner, 'Create token');
  const headers = { authorization: `Bearer ${await learner.locator('.select-all').innerText()}` };
  const data = { kata: 'raft-election', language: 'typescript', source: `// ${marker}` };
  const submit = async () => (await learner.request.post('/api/v1/submissions', { headers, data })).status();
  expect(await submit()).toBe(202);
  await learner.getByText('Request erasure').click();
  await press(learner, 'Send request');
  await expect(learner.getByRole('button', { name: 'Withdraw request' })).toBeVisible();

  const traces = [name, email, member.sub, Buffer.from(marker).toString('hex')];
  const stored = async () => {
    const rows = JSON.stringify(await allRows(installation.databaseUrl));
    return traces.filter((trace) => rows.includes(trace));
  };
  expect(await stored()).toEqual(traces);
  await operator.goto('/people');
  await follow(operator, `Review the request from ${name}`);
  await operator.getByLabel('Type their email').fill(email);
  await press(operator, 'Erase for good');
  await expect.poll(stored).toEqual([]);
  expect(await submit()).toBe(401);
  await learner.goto('/settings');
  await follow(learner);
  await expect(learner.getByText('Sign-up is closed.')).toBeVisible();
  for (const page of [operator, learner]) await page.context().close();
});
