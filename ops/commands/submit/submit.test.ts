import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { errorBody } from '#contract/api/errors.ts';
import { failedAtStep, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { serve } from '#ops/server/front/testing/serve.ts';
import { verdictText } from '../grade/verdict-text.ts';
import { submit } from './submit.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-submit-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const token = `qdojo_${'ab'.repeat(32)}`;
const id = '019a0000-0000-7000-8000-000000000000';
const usual = ['logical-clocks', saved('clocks.ts', 'export class Process {}')];
const passed = passedWith([ruleThat('held', 'one')]);

type Reply = (response: ServerResponse) => unknown;
const answer =
  (status: number, body: unknown, headers = {}): Reply =>
  (response) =>
    response.writeHead(status, headers).end(JSON.stringify(body));
const accepted = answer(202, { id, attempt: id, url: '' });
const judged = (verdict: object | null) => answer(200, { verdict });
const cut: Reply = (response) => response.destroy();

/** Runs the command against a site that gives these replies, and repeats the last. A pause counts tenfold. */
async function run(replies: Reply[], args = usual, { env = {}, colours = false } = {}) {
  const bodies: string[] = [];
  const { server } = await serve(async (request, response) => {
    bodies.push(await text(request));
    (replies[bodies.length - 1] ?? replies.at(-1)!)(response);
  });
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  let out = '';
  let err = '';
  let ms = 0;
  const code = await submit(args, {
    env: { QUORUM_DOJO_URL: `${site}/katas/`, QUORUM_DOJO_TOKEN: `${token}\r\n`, ...env },
    colours,
    print: (line) => (out += line),
    warn: (line) => (err += `${line}\n`),
    clock: { nowMs: () => ms, pause: async (more) => (ms += more * 10) },
  });
  expect(out + err).not.toContain(token);
  return { code, out, err, bodies, site };
}

test.each([
  [0, passed],
  [1, failedWith([ruleThat('broken', 'one')], ['one'])],
  [70, internalErrorVerdict({ id, kata: 'logical-clocks' })],
])('submit waits for the verdict, prints it as grade does and exits with %i', async (exitCode, verdict) => {
  const { code, out, err, site } = await run([accepted, judged(null), judged(verdict)], usual, { colours: true });
  expect([code, out]).toEqual([exitCode, verdictText(verdict, { colours: true })]);
  expect(err).toBe(`Submitted as practice: ${site}/submissions/${id}\n`);
});

test('submit counts the steps that passed, apart from the verdict that scripts read', async () => {
  const { out, err } = await run([accepted, judged(failedAtStep(2))]);
  expect(out).toBe(verdictText(failedAtStep(2), { colours: false }));
  expect(err).toContain('2 of 5 steps passed.');
});

test('submit names the step being written, although an earlier one fails', async () => {
  const { err } = await run([accepted, answer(200, { verdict: failedAtStep(1), currentStep: 4 })]);
  expect(err).toContain('Step 4 of 5 does not pass yet.');
  expect(err).not.toContain('steps passed');
});

test('submit leaves a kata that it lacks to the site, and prints the counterexample and the version', async () => {
  const failed = failedWith([ruleThat('broken', 'one')], ['one']);
  const verdict = { ...failed, kata: 'own-0123456789ab', version: 3 };
  const { code, out, bodies } = await run([accepted, judged(verdict)], ['zebra-census', usual[1]!]);
  expect(JSON.parse(bodies[0]!).kata).toBe('zebra-census');
  expect([code, out]).toEqual([1, `${verdictText(failed, { colours: false })} · version 3`]);
});

test('submit tells a waiting learner their place when it changes, but not at every look', async () => {
  const places = [12, 11, 9, 9].map((ahead) => answer(200, { verdict: null, ahead }));
  const { out, err } = await run([accepted, ...places, judged(passed)], [...usual, '--json']);
  expect(err.split('\n').slice(1)).toEqual(['12 ahead in the queue.', '9 ahead in the queue.', '']);
  expect(JSON.parse(out)).toEqual(passed);
});

test('submit reads a file that PowerShell saved', async () => {
  const source = '# Zoë\r\nclass Process: ...\r\n';
  const file = saved('My Clocks.PY', Buffer.from(`\uFEFF${source}`, 'utf16le'));
  const { bodies } = await run([accepted, judged(passed)], ['logical-clocks', file]);
  expect(JSON.parse(bodies[0]!)).toMatchObject({ language: 'python', source });
});

test('submit retries with the same idempotency key until the site accepts it', async () => {
  const { code, bodies } = await run([cut, answer(502, ''), accepted, cut, answer(429, ''), judged(passed)]);
  expect([code, bodies]).toEqual([0, [expect.stringContaining('idempotencyKey'), bodies[0], bodies[0], '', '', '']]);
});

test.each([
  ['stays down', [cut], 70, 'Check your submissions'],
  ['never judges', [accepted, judged(null)], 70, 'No verdict came'],
  ['refuses', [answer(409, errorBody('locked', 'It is locked.'))], 2, 'It is locked. (409 locked)'],
  ['limits submissions', [answer(429, errorBody('over-quota', 'Tomorrow.'))], 2, 'Tomorrow.'],
  ['redirects', [answer(307, '', { Location: '/elsewhere' })], 2, 'redirects to /elsewhere'],
  ['is something else', [answer(200, '<html>')], 2, 'Check QUORUM_DOJO_URL'],
])('submit tells the learner if the site %s', async (_what, replies, code, words) => {
  const result = await run(replies);
  expect(result).toMatchObject({ code, out: '', err: expect.stringContaining(words) });
  if (code === 2) expect(result.bodies).toHaveLength(1);
});

test('the site’s answers cannot control the terminal', async () => {
  const hostile = '\u001b]0;title\u0007\u009b2J\r\u202e';
  const verdict = { ...failedWith([ruleThat('broken', hostile)], [hostile]), suite: hostile };
  const asJson = await run([accepted, judged(verdict)], [...usual, '--json']);
  expect(JSON.parse(asJson.out)).toEqual(verdict);
  const refusal = await run([answer(400, errorBody('invalid', hostile))]);
  for (const { out, err } of [asJson, refusal, await run([accepted, judged(verdict)])]) {
    expect(out + err).toContain('0;title');
    expect(out + err).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]/u);
  }
});

test.each([
  ['Usage:', ['logical-clocks'], {}],
  ['Unknown option', [...usual, '--seed', '7'], {}],
  ['can see arguments', [...usual, `--token=${token}`], {}],
  ['Set QUORUM_DOJO_URL', usual, { QUORUM_DOJO_URL: 'localhost:3000' }],
  ['Set QUORUM_DOJO_TOKEN', usual, { QUORUM_DOJO_TOKEN: undefined }],
  ['Cannot detect the language', ['logical-clocks', 'Raft.java'], {}],
  ['no such file', ['logical-clocks', join(folder, 'missing.ts')], {}],
  ['64 KiB', ['logical-clocks', saved('long.ts', 'x'.repeat(65_537))], {}],
])('submit says “%s” before it sends anything', async (words, args, env) => {
  expect(await run([accepted], args, { env })).toMatchObject({
    code: 2,
    err: expect.stringContaining(words),
    bodies: [],
  });
});
