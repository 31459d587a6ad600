import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { brokenIn } from '#content/families/payments/suite/testing/broken-in.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import suite from '../index.ts';

const solution = (file: string) => readFileSync(new URL(`../../solutions/${file}`, import.meta.url), 'utf8');
const brokenBy = (file: string, ...edits: Edit[]) => brokenIn(suite, 'late-answers', applied(edits, solution(file)));

const asReleased: Record<string, Edit> = {
  'state-machine.js': ['return askedAt -', 'return c.environment.now() -'],
  'refuses-and-releases.ts': ['record.createdAt - found', 'now() - found'],
};

test.each(Object.keys(asReleased))('%s loses only the bonus if it reads the clock after its get', async (file) => {
  expect(await brokenBy(file)).toEqual({});
  expect(await brokenBy(file, asReleased[file]!)).toEqual({
    'stale-claim-recovered': expect.stringContaining('but the answer only arrived at'),
  });
});

test('a late takeover fails the kata if it charges twice', async () => {
  const broken = await brokenBy('refuses-and-releases.ts', asReleased['refuses-and-releases.ts']!, [
    ', idempotencyKey: key',
    '',
  ]);
  expect(broken).toHaveProperty(['money-moves-once-per-key']);
});

test('a late takeover fails the kata if it expects no createdAt', async () => {
  const broken = await brokenBy('state-machine.js', asReleased['state-machine.js']!, [', expected);', ');']);
  expect(broken).toHaveProperty(['no-reprocessing']);
});

test('a handler keeps the bonus if it looks again after its takeover', async () => {
  const looksAgain: Edit = [
    "won ? 'charge' : reply(",
    "won ? ((await c.environment.store.get(c.key)).response ?? 'charge') : reply(",
  ];
  expect(await brokenBy('state-machine.js', asReleased['state-machine.js']!, looksAgain)).toEqual({});
});

test.each<[string, ...Edit[]]>([
  ['never marks a record as completed', ["status: 'completed', response", 'response']],
  [
    'keeps a 409 in its claim',
    ['response: null,\n    createdAt', 'response: { status: 409, body: null }, createdAt'],
    ['if (found.response)', "if (found.status === 'completed')"],
  ],
])('a late takeover costs only the bonus if the handler %s', async (_, ...edits) => {
  const broken = await brokenBy('refuses-and-releases.ts', asReleased['refuses-and-releases.ts']!, ...edits);
  expect(Object.keys(broken)).toEqual(['stale-claim-recovered']);
});
