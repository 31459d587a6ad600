import { describe, expect, test } from 'vitest';
import { program } from '#content/katas/idempotent-payments/levels/program.ts';
import { playerOf } from '#content/levels/testing/games.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { atTheStart, steers, walk } from './testing/games.ts';

const walks = byDepth(4, 400);

describe.each(Object.entries(steers))('%s', (slug, steer) => {
  const own = slug === 'idempotent-payments' ? [{ file: 'the levels’ program', source: program }] : [];
  const programs = [...solutionsOf(slug), ...own].map((one, index) => ({ ...one, firstSeed: index * walks }));

  test.each(programs)('no random game breaks $file', async ({ source, firstSeed }) => {
    const play = playerOf(steer, source);
    for (let seed = firstSeed; seed < firstSeed + walks; seed++) {
      const { position, moves } = await walk(play, atTheStart, seed, 45);
      expect(position.breaches, moves.join(', ')).toEqual([]);
    }
  });
});

async function sentencesOf(source: string, ...moves: string[]): Promise<string[]> {
  const { breaches } = await playerOf(steers['idempotent-payments'], source)({ opening: atTheStart, moves });
  return breaches.map(({ sentence }) => sentence);
}

test('a second charge is wrong after minutes, but right after a day', async () => {
  const source = `export async function handlePayment({ body }, { charges }) {
    return { status: 201, body: (await charges.create({ ...body, cardToken: body.card_token })).id };
  }`;
  expect(await sentencesOf(source, 'effect A', 'wait', 'retry', 'effect B')).toEqual([
    expect.stringContaining('and then 19.99 EUR for request B'),
    'For one payment, request A answered 201 "ch_1" and request B answered 201 "ch_2".',
  ]);
  const nextDay = ['effect A', 'wait day', 'retry', 'effect B'];
  expect(await sentencesOf(source, ...nextDay)).toEqual([]);
  expect(await sentencesOf(source, ...nextDay, 'retry', 'effect C')).toHaveLength(2);
});

test.each([
  ['throws', 'export async function handlePayment() { throw new Error("Oops"); }', 'handler threw Error: Oops.'],
  ['does not load', 'throw new Error("Oops");', 'handler threw Error: Oops.'],
  ['answers nothing', 'export async function handlePayment() {}', 'response is undefined, not an object.'],
])('a game describes a handler that %s', async (_, source, words) => {
  expect(await sentencesOf(source, 'retry')).toEqual([`Request A’s ${words}`]);
});
