// @slow
/** What a verdict opens with, for handlers with one mistake or several. plain.js has no downstream key. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const plain = readFileSync(new URL('../solutions/plain.js', import.meta.url), 'utf8');
const lineOf = (code: string): number => plain.slice(0, plain.indexOf(code)).split('\n').length;

async function leadWith(...edits: Edit[]) {
  const source = applied(edits, plain);
  return leadOf(await judge.grade({ kata: 'idempotent-payments', language: 'javascript', source, seed: 1 }))!;
}

const save = "await store.update(key, { status: 'completed', response });";
const livesForSeconds: Edit = ['86400000', '86400'];
const datesInSeconds: Edit = ['createdAt: now()', 'createdAt: now() / 1000'];
const savesLate: Edit = [save, "void store.update(key, { status: 'completed', response }).catch(() => {});"];
const claimsLate: Edit = [
  'await store.insert(key, fresh, { ttlMs: TTL })',
  'store.insert(key, fresh, { ttlMs: TTL }).catch(() => {})',
];
const cleansUp: Edit = [save, `${save} await store.delete(key);`];
const hashesHeaders: Edit = ['hash(request.body)', 'hash(request)'];

test.each([
  { cause: 'keys-live-24-hours', edits: [livesForSeconds, savesLate], at: 'store.insert' },
  { cause: 'charged-with-a-claim', edits: [claimsLate, hashesHeaders], at: 'store.insert' },
  { cause: 'completed-is-terminal', edits: [cleansUp, hashesHeaders], at: 'store.update' },
])('of two mistakes, a double charge blames the one that led to it: $cause', async ({ cause, edits, at }) => {
  expect(await leadWith(...edits)).toMatchObject({
    headline: 'The customer was charged twice',
    stage: 'retries',
    cause: { invariant: cause, line: lineOf(at) },
  });
});

test('a double charge does not blame another mistake that its execution merely shows', async () => {
  const releases: Edit = [save, `if (response.status > 500) await store.delete(key); else ${save}`];
  const source = applied([releases, datesInSeconds], plain);
  const verdict = await judge.grade({ kata: 'idempotent-payments', language: 'javascript', source, seed: 1 });
  const harm = verdict.kind === 'failed' ? verdict.violations.find((one) => one.harm) : undefined;
  expect(harm?.headline).toBe('Charged twice after a timeout');
  expect(harm?.cause).toBeUndefined();
});

test('a refused retry blames the write that left the claim behind', async () => {
  expect(await leadWith(['response });', 'response }, { createdAt: now() });'])).toMatchObject({
    invariant: 'replay-repeats-the-answer',
    cause: { invariant: 'no-claim-left-behind', line: lineOf('store.update') },
  });
});

test.each([
  [
    'polls',
    "while (known?.status === 'in_progress') { await environment.sleep(5000); await store.get(key); }",
    'stored answer',
  ],
  ['hangs', "if (known?.status === 'in_progress') await new Promise(() => {});", 'claim'],
])('the verdict on a duplicate that %s names its last call, the answer and the line', async (_, wait, found) => {
  const lead = await leadWith(['await store.get(key);', `await store.get(key); ${wait}`]);
  expect(lead).toMatchObject({ stage: 'duplicates', line: lineOf('store.get'), counterexample: { atFault: 1 } });
  expect(lead.message).toContain(`call was get, which found request A’s ${found}.`);
});

test('a handler that fails without a key hears that the key was missing', async () => {
  const { message } = await leadWith(['if (!key)', 'if (!key.length)']);
  expect(message).toContain('Request A, which had no Idempotency-Key, got no response');
});

test('a wrong 422 names the write that dropped the hash, and the picture has both hashes', async () => {
  const { message, line, counterexample } = await leadWith(['response });', "response, requestHash: '' });"]);
  expect(message).toContain('had replaced the record with one that lacks its hash, "13577401…"');
  expect(line).toBe(lineOf('store.update'));
  expect(counterexample.trace.events.flatMap(({ ledger }) => ledger?.record ?? [])).toMatchObject([
    { hash: expect.stringMatching(/^13577401/) as string },
    { hash: '' },
  ]);
});

test('a sentence tells apart two moments of the next day', async () => {
  const { message, counterexample } = await leadWith(['86400000', '2 * 86400000']);
  expect(message).toMatch(/again at 24 h 10 min 1\.008 s, got \d+ at 24 h 10 min 1\.024 s without/);
  for (const end of counterexample.cited!) expect(message.slice(0, end)).toMatch(/\d m?s$/);
});
