// @slow
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Validator } from '@seriousme/openapi-schema-validator';
import { workLimit } from '#contract/access/body-limits.ts';
import { fitTo } from '#contract/api/testing/fit.ts';
import { blocksOf } from '#ops/checks/manual/testing/pages.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { correct } from './harness/data/sources.ts';
import { openTerminal } from './harness/installation/terminal.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a learner creates a token, sees it once, uses it and revokes it', async ({ signedIn: page, account }) => {
  await page.goto('/settings');
  await page.getByRole('button', { name: 'New token' }).press('Enter');
  const form = page.getByRole('form', { name: 'New token' });
  await expect(form.getByLabel('Token name')).toBeFocused();
  await page.keyboard.insertText('Registry <b>sync');
  for (const key of ['Tab', 'ArrowDown', 'Tab', '7', 'Tab', 'x', 'Enter']) await page.keyboard.press(key);
  await expect(form).toContainText('Your current password is incorrect.');
  await expect(form.getByLabel('Expires in')).toHaveValue('7');
  await takeScreenshots(page, 'token-form', expectAccessible);
  await form.getByLabel('Current password').fill(account.password);
  await form.getByRole('button', { name: 'Create token' }).click();
  await expect(page.getByText('Token created.')).toBeFocused();
  const token = await page.getByText(/^qdojo_/).innerText();
  const line = page.getByRole('listitem').filter({ hasText: 'Registry <b>sync' });
  await expect(line).toContainText(/Read · expires .* · never used/);
  await takeScreenshots(page, 'token-created', expectAccessible);

  const askMe = () => page.request.get('/api/v1/me', { headers: { Authorization: `Bearer ${token}` } });
  expect(await (await askMe()).json()).toMatchObject({ id: account.id });
  // A provider sends people back to this anchor.
  await page.goto('/settings?again#new-token');
  await form.getByRole('button', { name: 'Cancel' }).click();
  await expect(line).toContainText('last used');
  expect(await page.content()).not.toContain(token);
  await line.getByRole('button', { name: 'Revoke' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await expect(line).toHaveCount(0);
  expect((await askMe()).status()).toBe(401);
});

test('the manual’s examples run, and every answer fits the OpenAPI file', async ({
  installation,
  database,
  account,
  other: instructor,
}) => {
  using terminal = openTerminal();
  writeFileSync(join(terminal.checkout, 'clocks.ts'), correct);
  await makeCohort(database, instructor, account);
  const variables = {
    QUORUM_DOJO_URL: installation.url,
    QUORUM_DOJO_TOKEN: '',
    ID: '',
    NEXT: '',
    no_proxy: '127.0.0.1',
  };
  const run = (line: string, exitCode = 0) => {
    const set = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
    return terminal.run({ line: `export ${set.join(' ')}; ${line}`, exitCode });
  };
  const examples = blocksOf('docs/reference/api.md', 'bash').flatMap((block) => block.trim().split(/(?<!\\)\n/));
  const next = () => examples.shift()!;

  variables.QUORUM_DOJO_TOKEN = await someToken(database, account, 'practise');
  const printed = await run(next());
  expect(printed).toContain('● Passed');
  const passed = /^Submitted as practice: http\S+\/submissions\/(\S+)/.exec(printed)![1];

  const file = await run(`${next()} -sS`);
  expect(await new Validator().validate(JSON.parse(file))).toEqual({ valid: true });
  const fit = fitTo(file);
  const curl = async (line: string) => {
    const lines = (await run(`${line} -sS -w '\\n%{json}'`)).split('\n');
    const { method, url_effective: url, http_code: status, content_type: type } = JSON.parse(lines.pop()!);
    return fit({ method, url, status, type, text: lines.join('\n') });
  };

  expect(await curl(next())).toMatchObject({ email: account.email });
  expect((await curl(next())).requirements[0], 'A pass in practice does not count').toMatchObject({ have: 0 });
  variables.NEXT = (await curl(next())).next;
  expect((await curl(next())).items).toHaveLength(2);
  variables.ID = (await curl(next())).id;
  const poll = next();
  await expect.poll(async () => (await curl(poll)).state, { timeout: 60_000 }).toBe('done');
  expect((await curl(next())).items).toMatchObject([{ id: variables.ID }, { id: passed, outcome: 'passed' }]);

  await test.step('real verdicts and the front’s own refusals fit too', async () => {
    const ask = (path: string, more = '') =>
      curl(`curl -H "Authorization: Bearer $QUORUM_DOJO_TOKEN" "$QUORUM_DOJO_URL/api/v1${path}" ${more}`);
    expect((await ask(`/submissions/${passed}`)).verdict.kind).toBe('passed');
    const wrong = 'npm run --silent submit -- raft-election content/katas/raft-election/samples/counts-replies.js';
    const timed = await someAttempt(database, account.id, { kata: 'raft-election', mode: 'timed' });
    expect(await run(wrong, 2)).toContain('(409 attempt-open)');
    await database.attempt.delete({ where: { id: timed.id } });
    const [link, verdict] = (await run(`${wrong} --json`, 1)).split('\n');
    expect((await ask(`/submissions/${link!.split('/').at(-1)}`)).verdict).toEqual(JSON.parse(verdict!));

    writeFileSync(join(terminal.checkout, 'large.json'), ' '.repeat(workLimit.bytes + 1));
    for (const [path, more, code] of [
      ['', '', 'not-found'],
      ['/me.json', '', 'not-found'],
      ['/%ff', '', 'invalid'],
      ['/me', '-X DELETE', 'wrong-method'],
      ['/me', '-X PROPFIND', 'wrong-method'],
      ['/submissions', '-d kata=raft-election', 'not-json'],
      ['/submissions', '-H "Content-Type: application/json" -d @large.json', 'too-large'],
    ])
      expect((await ask(path!, more)).error.code).toBe(code);
  });

  variables.QUORUM_DOJO_TOKEN = await someToken(database, instructor, 'read');
  variables.ID = (await curl(next())).items[0].id;
  expect((await curl(next())).items).toMatchObject([{ account: account.id, total: 0 }]);
  expect(await curl(next())).toHaveLength(3);
  expect(await curl(next())).toContain(account.email);
  expect(examples, 'Every example has run').toEqual([]);
});
