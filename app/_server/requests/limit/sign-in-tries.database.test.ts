import { expect, it } from 'vitest';
import { withServerDatabase } from '#server/testing/database.ts';
import { type CountedTry, countStrangersTry } from './sign-in-tries.ts';

withServerDatabase();

const count = async (email: string, address: string) => (await countStrangersTry(email, address)) as CountedTry;

it('a stranger gets five tries, even at once, and the refused ones slow nobody down', async () => {
  const tries = await Promise.all(Array.from({ length: 20 }, () => countStrangersTry('ada@example.org', 'one')));
  expect(tries.flatMap((one) => (one.kind === 'taken' ? one.left : [])).sort()).toEqual([0, 1, 2, 3, 4]);
  expect(Math.round(tries.find((one) => one.kind === 'exceeded')!.retryInMs / 600_000)).toBe(1);
  expect(await count('ada@example.org', 'another')).toMatchObject({ left: 4, delayMs: 0 });
});

it('the right password resets its own count, and takes back only its own try at the account', async () => {
  for (let address = 0; address < 11; address += 1) await count('alan@example.org', String(address));
  const right = await count('alan@example.org', '0');
  expect(right).toMatchObject({ left: 3, delayMs: 200 });
  await right.refund();
  expect(await count('alan@example.org', '0')).toMatchObject({ left: 4, delayMs: 200 });
});

it('only failures slow down a hall that signs in from one address', async () => {
  await Promise.all(Array.from({ length: 300 }, (_, seat) => count(`${seat}@example.org`, 'hall')));
  const signIn = async (seat: number) => (await count(`${seat % 10}@example.org`, 'hall')).refund();
  await Promise.all(Array.from({ length: 30 }, (_, seat) => signIn(seat)));
  expect(await count('grace@example.org', 'hall')).toMatchObject({ delayMs: 100 });
});
