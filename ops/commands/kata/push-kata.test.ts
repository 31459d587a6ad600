import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { png } from '#content/folder-files/testing/pictures.ts';
import { errorBody } from '#contract/api/errors.ts';
import { openApiFile } from '#contract/api/openapi.ts';
import releasedApi from '#contract/api/testing/openapi-987528bb4.json' with { type: 'json' };
import { serve } from '#ops/server/front/testing/serve.ts';
import { template } from './new-kata.ts';
import { type Push, pushKata, readPushSite } from './push-kata.ts';

const token = `qdojo_${'ab'.repeat(32)}`;
const idOf = (number: number) => `019a0000-0000-7000-8000-00000000000${number}`;
const names = { slug: 'own-0123456789ab', name: 'counter', url: '' };
const page = `/cohorts/${idOf(1)}/katas/${names.slug}`;

type Reply = (response: ServerResponse) => unknown;
const answer =
  (status: number, body: unknown, headers = {}): Reply =>
  (response) =>
    response.writeHead(status, headers).end(JSON.stringify(body));

const cohort = (number: number, over = {}) => {
  const usual = { role: 'instructor', assistant: false, archived: false, timeZone: 'UTC' };
  return { id: idOf(number), name: `Term ${number}`, ...usual, ...over };
};
const listing = (...items: object[]) => answer(200, { items, next: null });

const line = (mark: string, words: string) => ({ mark, text: words, details: [] });
function checked(check: object, version: number | null = null): Reply {
  const usual = { id: idOf(9), state: 'running', stepsDone: 1, steps: 4, lines: [], outcome: null };
  return answer(200, { ...names, title: 'Counter', version, withdrawn: false, check: { ...usual, ...check } });
}
const ended = (outcome: string, lines: object[] = [], version?: number) =>
  checked({ state: 'done', outcome, lines }, version);

const usualReplies = {
  description: [answer(200, { paths: { '/cohorts/{id}/katas': {} } })],
  cohorts: [listing(cohort(1))],
  upload: [answer(202, { ...names, check: idOf(9) })],
  kata: [ended('fit', [], 2)],
};
type Replies = Partial<typeof usualReplies>;

function subjectOf(url: string): keyof Replies {
  if (url.endsWith('/openapi.json')) return 'description';
  if (url.includes('/cohorts?')) return 'cohorts';
  return url.endsWith('/katas') ? 'upload' : 'kata';
}

/** Pushes to a site that gives these replies, and repeats the last of each list. A pause counts a hundredfold. */
async function run(given: Replies = {}, push: Partial<Push> = {}, env = {}) {
  const replies = { ...usualReplies, ...given };
  const asked: { subject: string; url: string; body: string }[] = [];
  const { server } = await serve(async (request, response) => {
    const subject = subjectOf(request.url!);
    const before = asked.filter((one) => one.subject === subject).length;
    asked.push({ subject, url: request.url!, body: await text(request) });
    (replies[subject][before] ?? replies[subject].at(-1)!)(response);
  });
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const said = { out: '', err: '', status: '' };
  let ms = 0;
  const code = await pushKata(
    { folder: template, ...push },
    {
      env: { QUORUM_DOJO_URL: site, QUORUM_DOJO_TOKEN: token, ...env },
      colours: false,
      print: (words) => (said.out += `${words}\n`),
      warn: (words) => (said.err += `${words}\n`),
      showStatus: (words) => (said.status += words),
      clock: { nowMs: () => ms, pause: async (more) => (ms += more * 100) },
    },
  );
  expect(said.out + said.err).not.toContain(token);
  return { code, ...said, site, uploads: asked.filter(({ subject }) => subject === 'upload') };
}

test('kata push uploads the folder, prints each finding once, and names the version and its page', async () => {
  const lines = [line('good', 'It passes.'), line('later', 'Mind this.')];
  const restarted = checked({ state: 'queued' });
  const { code, out, status, site, uploads } = await run({
    kata: [checked({ lines: lines.slice(0, 1) }), restarted, ended('fit', lines, 2)],
  });
  expect(JSON.parse(uploads[0]!.body).files['suite.ts']).toBe(readFileSync(join(template, 'suite.ts'), 'utf8'));
  expect(status).toMatch(/1 of 4.*Waiting for a worker/);
  expect([code, out]).toEqual([0, `● It passes.\n◌ Mind this.\n\nFit to set. This is version 2: ${site}${page}\n`]);
});

test.each<[string, Replies, number, string]>([
  ['an unchanged kata', { upload: [answer(202, { ...names, check: null })] }, 0, 'changed since version 2'],
  ['an unfit kata', { kata: [ended('unfit', [line('bad', 'It fails.')], 1)] }, 1, 'again.\nVersion 1 stays'],
  ['a bad folder', { upload: [answer(422, errorBody('bad-folder', '', ['It is empty.']))] }, 1, '○ It is empty.'],
  ['a wrong scope', { cohorts: [answer(403, errorBody('wrong-scope', 'Use “read”.'))] }, 2, 'the scope “push”'],
  ['an older site', { description: [answer(200, { paths: {} })] }, 2, 'an older release'],
  ['a redirect', { description: [answer(307, '', { Location: '/elsewhere' })] }, 2, 'token was not sent there'],
  ['a site that stays down', { upload: [(response) => response.destroy()] }, 70, 'It is safe to push again.'],
  ['a failed judge', { kata: [ended('judge-failed')] }, 70, 'The check could not finish.'],
  ['a missing worker', { kata: [checked({ state: 'queued' })] }, 70, 'No worker has taken the check in 10'],
  ['a check that stands still', { kata: [checked({})] }, 70, 'has not advanced'],
  ['a later push', { kata: [checked({}), checked({ id: idOf(8), outcome: 'fit' })] }, 70, 'has replaced this one'],
])('kata push tells its user about %s', async (_what, replies, exitCode, words) => {
  const { code, out, err } = await run(replies);
  expect([code, out + err]).toEqual([exitCode, expect.stringContaining(words)]);
});

test('kata push sends a folder’s pictures, and says so if the site is too old for them', async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-push-'));
  cpSync(template, home.path, { recursive: true });
  writeFileSync(join(home.path, 'prompt.md'), '![](ring.png)');
  writeFileSync(join(home.path, 'ring.png'), png());
  const current = await run({ description: [answer(200, openApiFile(''))] }, { folder: home.path });
  expect(JSON.parse(current.uploads[0]!.body).pictures).toEqual({ 'ring.png': png().toString('base64') });
  const older = await run({ description: [answer(200, releasedApi)] }, { folder: home.path });
  expect(Object.keys(JSON.parse(older.uploads[0]!.body))).toEqual(['files']);
  expect([older.code, older.err]).toEqual([0, expect.stringContaining('goes without its 1 picture')]);
});

test('kata push waits as long as the check advances', async () => {
  const steps = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((stepsDone) => checked({ stepsDone, steps: 9 }));
  expect((await run({ kata: [...steps, ended('fit', [], 1)] })).code).toBe(0);
});

const unled = [cohort(3, { archived: true }), cohort(4, { assistant: true }), cohort(5, { role: 'learner' })];
const two = [answer(200, { items: [cohort(1)], next: idOf(1) }), listing(cohort(2), ...unled)];

test.each<[string, string | undefined, Reply[]]>([
  ['as the only one that its user leads', undefined, [listing(cohort(1, { role: null }), cohort(2), ...unled)]],
  ['as an operator’s only one', undefined, [listing(cohort(2, { role: null }))]],
  ['by its id', idOf(2).toUpperCase(), []],
  ['by the address of one of its pages', `/cohorts/${idOf(2)}/course?new`, []],
  ['by its name', 'Term 2', two],
])('kata push finds the cohort %s', async (_how, wanted, cohorts) => {
  const { uploads } = await run({ cohorts }, { cohort: wanted });
  expect(uploads).toMatchObject([{ url: `/api/v1/cohorts/${idOf(2)}/katas` }]);
});

test.each([undefined, 'Term 3'])('kata push lists the choices if the cohort is %s', async (wanted) => {
  const { code, err, uploads } = await run({ cohorts: two }, { cohort: wanted });
  expect([code, uploads]).toEqual([2, []]);
  expect(err.split('\n')).toEqual([
    `  ${idOf(1)}  Term 1`,
    `  ${idOf(2)}  Term 2`,
    expect.stringContaining('--cohort'),
    '',
  ]);
});

test('a site’s report and names cannot control the terminal', async () => {
  const hostile = '\u001b]0;title\u0007\u009b2J\r\u202e';
  const lines = [{ mark: 'bad', text: hostile, details: [hostile], repeat: { file: hostile, seed: 1 } }];
  for (const replies of [
    { kata: [ended('unfit', lines)] },
    { upload: [answer(422, errorBody('bad-folder', '', [hostile]))] },
    { cohorts: [listing(cohort(1, { name: hostile }), cohort(2))] },
  ]) {
    const { out, err } = await run(replies);
    expect(out + err).toContain('0;title');
    expect(out + err).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]/u);
  }
});

test('kata push sends nothing without a token, without a kata, or with a file that is too large', async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-push-'));
  const refused = (code: number, said: object) => ({ code, ...said, uploads: [] });
  const saying = (words: string) => expect.stringContaining(words);
  expect(await run({}, {}, { QUORUM_DOJO_TOKEN: '' })).toMatchObject(
    refused(2, { err: saying('Set QUORUM_DOJO_TOKEN') }),
  );
  expect(await run({}, { folder: home.path })).toMatchObject(refused(2, { err: saying('no kata.json') }));
  cpSync(join(template, 'kata.json'), join(home.path, 'kata.json'));
  writeFileSync(join(home.path, 'prompt.md'), 'x'.repeat(65_537));
  expect(await run({}, { folder: home.path })).toMatchObject(refused(1, { out: saying('prompt.md is larger') }));
});

test('kata push accepts plain HTTP only for this machine', () => {
  const reading = (url: string) => () => readPushSite({ QUORUM_DOJO_URL: url, QUORUM_DOJO_TOKEN: token });
  for (const url of ['https://dojo.test', 'http://localhost:3000', 'http://127.0.0.1', 'http://[::1]'])
    expect(reading(url)).not.toThrow();
  for (const url of ['http://dojo.test', 'http://127.0.0.1.dojo.test']) expect(reading(url)).toThrow('Use https://');
});
