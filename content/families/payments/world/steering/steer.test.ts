import { expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { offeredIn } from '#contract/game/steering.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { steered } from '#grader/kit/world/steering.ts';
import { atTheStart, expectSound, steers } from './testing/games.ts';

const handler = (body: string): string =>
  `export async function handlePayment(_, { store, redis, table, charges, sleep }) { ${body}; return { status: 503 }; }`;

function gameOf(body: string, slug: keyof typeof steers = 'idempotent-payments') {
  const play = playerOf(steers[slug], handler(body));
  return async (...moves: string[]) => {
    const position = await play({ opening: atTheStart, moves });
    expectSound(position);
    const [store, money] = position.lanes.slice(-2).map(({ status }) => status);
    return { ...position, offered: offeredIn(position), store, money, heard: position.marks.at(-1)!.title };
  };
}

const charge = `await charges.create({ amount: 1, currency: 'EUR', cardToken: 't', idempotencyKey: 'k' })`;

test.each([
  ['effect', '1 charge', 'charge: ch_1'],
  ['fail', 'No charge', 'charge: unavailable'],
  ['lose', '1 charge', 'charge: timed out'],
  ['time-out', 'No charge', 'charge: timed out'],
  ['decline', 'No charge', 'charge: card declined'],
  ['kill', 'No charge', 'is killed'],
  ['kill-after', '1 charge', 'is killed'],
])('the move %s on a charge leaves “%s”', async (move, money, heard) => {
  expect(await gameOf(charge)(`${move} A`)).toMatchObject({ money, heard, flights: [] });
});

test('the processor cannot decline a charge that it has made', async () => {
  expect((await gameOf(charge)('effect A', 'retry')).offered).not.toContain('decline B');
});

test('the ideal table never loses an answer', async () => {
  const { flights } = await gameOf(`await store.delete('k')`)();
  expect(flights[0]!.offers.map(({ move }) => move)).toEqual(['effect A', 'fail A']);
});

test('Redis loses answers, runs out of memory, and fails over within a second', async () => {
  const after = gameOf(`await redis.set('k', 'v')`, 'payments-on-redis');
  expect(await after('lose A')).toMatchObject({ store: 'Key claimed', heard: 'set: unavailable' });
  expect(await after('refuse A')).toMatchObject({ store: 'Empty', heard: 'set: out of memory' });
  expect(await after('effect A', 'failover 1')).toMatchObject({ store: 'Empty' });
  expect((await after('effect A', 'wait seconds')).offered).not.toContain('failover 1');
});

test('DynamoDB repeats a write once, and only an ordinary read soon after it may be stale', async () => {
  const after = gameOf(
    `await table.putItem({ pk: 'k' }); await table.getItem('k'); await table.getItem('k', { consistentRead: true })`,
    'payments-on-dynamodb',
  );
  expect(await after('twice A')).toMatchObject({ store: 'Key claimed', flights: [{ title: 'table.putItem' }] });
  expect((await after('twice A')).offered).not.toContain('twice A');
  expect((await after('effect A', 'stale A')).heard).toBe('getItem: null');
  expect((await after('twice A', 'effect A', 'stalest A')).heard).toBe('getItem: null');
  expect((await after('effect A', 'wait seconds')).offered).not.toContain('stale A');
  expect((await after('effect A', 'effect A')).offered).not.toContain('stale A');
});

test('no call stays in flight for 30 seconds', async () => {
  const after = gameOf(`await Promise.race([store.get('k'), sleep(31_000)])`);
  const jumps = async (...moves: string[]) => (await after(...moves)).offered.filter((move) => /^wa(it|ke)/.test(move));
  expect(await jumps()).toEqual(['wait seconds']);
  expect(await jumps('wait seconds', 'wait seconds')).toEqual([]);
  expect(await jumps('effect A')).toEqual(['wake A', 'wait seconds', 'wait', 'wait day']);
});

test('a player cannot move the clock past a sleeping request’s timer', async () => {
  const after = gameOf('await sleep(500)');
  expect((await after('retry')).offered).toEqual(['retry', 'other', 'wake A', 'kill A', 'kill B']);
});

test('the diagram draws every poll that a player makes', async () => {
  const { marks } = await gameOf(`for (;;) await store.get('k')`)(...Array<string>(30).fill('effect A'));
  expect(marks).toHaveLength(61);
});

test('a game shows at most twelve calls of a request at once, and each keeps its label', async () => {
  const after = gameOf(`await Promise.all(Array.from({ length: 500 }, () => store.get('k')))`);
  const letters = (await after('effect A2')).flights.map(({ letter }) => letter);
  expect(letters.join(' ')).toBe('A A3 A4 A5 A6 A7 A8 A9 A10 A11 A12 A2');
});

test('a call with invalid arguments can only be rejected', async () => {
  const after = gameOf('await store.get(7)');
  expect((await after()).flights).toMatchObject([{ detail: 'with invalid arguments', offers: [{ move: 'effect A' }] }]);
  expect((await after('effect A')).heard).toBe('get: TypeError');
});

test('a level limits the requests, and refuses a setup that it cannot read', async () => {
  const play = (setup: unknown) =>
    inTime(
      steered(steers['idempotent-payments'], inProcessProgram(handler('')), {
        opening: { kind: 'level', setup },
        moves: ['retry', 'retry'],
      }),
    );
  expect(await play({ requests: 2 })).toEqual({ kind: 'impossible', index: 1 });
  for (const setup of [null, { requests: 0 }, { requests: 5 }]) expect((await play(setup)).kind).toBe('unplayable');
});

test('a rejection that nobody handles ends the game', async () => {
  const program = inProcessProgram(handler(`store.get('k').then(() => {}); await sleep(9)`));
  const steps = steered(steers['idempotent-payments'], program, { opening: atTheStart, moves: ['fail A'] });
  expect(await inTime(steps, { hearsRejections: true })).toMatchObject({
    position: { threw: { error: 'Error: The store is unavailable' }, groups: [] },
  });
});
