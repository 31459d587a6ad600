import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { givenSignatures } from '#content/testing/given-code.ts';
import { applied, mutantOf } from '#content/testing/mutants.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judge, run } from './testing/judge-in-process.ts';

const read = (file: string) => readFileSync(new URL(`../${file}`, import.meta.url), 'utf8');
const plain = read('solutions/plain.js');
const [handler, table, modes] = plain.split(/(?=export const (?:schema|failureModes))/) as [string, string, string];
const noTable = "export const schema = '\\n';\n";
const noModes = 'export const failureModes = [];\n';
const noHandler = 'export const handlePayment = async () => ({ status: 503, body: null });\n';

/** Those of the whole handler, the table and the failure modes. */
const outcomesOf = async (source: string) => (await judge(source)).stages?.slice(-3).map(({ outcome }) => outcome);

test.each([
  ['starter.js', read('starter.js')],
  ['starter.ts', read('starter.ts')],
  ['memory.js', givenSignatures('idempotent-payments', 'javascript')],
  ['memory.ts', givenSignatures('idempotent-payments', 'typescript')],
])('%s has started no stage', async (_file, source) => {
  expect(await outcomesOf(source)).toEqual(['not-started', 'not-started', 'not-started']);
  expect(await run(source)).toMatchObject({ unfinished: true });
});

test('the handler’s stage holds before the table and the failure modes are written', async () => {
  expect(await outcomesOf(handler + noTable + noModes)).toEqual(['held', 'not-started', 'not-started']);
});

test('failure modes are not judged until the handler is started', async () => {
  expect(await outcomesOf(noHandler + table + modes)).toEqual(['not-started', 'held', 'not-reached']);
});

test('a handler counts as started once it calls the store, regardless of its answer', async () => {
  const source = noHandler.replace('() => (', "(_, { store }) => (await store.get('a'), ");
  expect(await outcomesOf(source + noTable + noModes)).toEqual(['broken', 'not-started', 'not-started']);
});

test('the static checks learn the length of the hash that the handler writes', async () => {
  const shortened = applied([['hash(request.body)', 'hash(request.body).slice(0, 32)']], plain);
  expect(await judge(shortened, { schedules: 1 })).toMatchObject({
    texts: { claimHash: expect.stringMatching(/^[0-9a-f]{32}$/) as string, claimResponse: 'null' },
  });
});

test.each(byDepth([2], [1, 2, 3, 4, 5]))(
  'a handler that gives up on a slow read holds three stages with seed %i',
  async (seed) => {
    const { stages } = await judge((await mutantOf('idempotent-payments', 'gives-up-on-a-slow-read')).source, { seed });
    expect(stages?.findIndex(({ outcome }) => outcome !== 'held')).toBe(3);
  },
);
