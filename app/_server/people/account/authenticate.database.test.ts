import { randomUUID } from 'node:crypto';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { database } from '#server/database.ts';
import { openBrowser, sealBrowser, type KnownBrowser } from '#server/requests/session/known-browser.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { authenticate } from './authenticate.ts';
import { createAccount } from './create-account.ts';

withServerDatabase();

const password = 'correct horse battery';
vi.stubEnv('NEXTAUTH_SECRET', 'a secret of these tests');

async function signedUp(): Promise<{ id: string; email: string }> {
  const email = `${randomUUID()}@example.test`;
  const creation = await createAccount(database(), { name: 'Lin', email, password });
  if (creation.kind !== 'created') throw new Error(creation.kind);
  return { id: creation.accountId, email };
}

/** The message that a sign-in with these credentials produces, or "in" if it succeeds. */
async function say(email: string, given: string, address: string, browser?: KnownBrowser | null): Promise<string> {
  const outcome = await authenticate({ email, password: given }, address, browser);
  return outcome.kind === 'refused' ? outcome.message : 'in';
}

async function guess(email: string, times: number, address: string, browser?: KnownBrowser | null): Promise<string[]> {
  const said: string[] = [];
  for (let index = 0; index < times; index += 1) said.push(await say(email, 'wrong', address, browser));
  return said;
}

it('a failed sign-in says how many tries are left, even for an unknown email', async () => {
  const { email } = await signedUp();
  const known = await guess(email, 6, 'c');
  expect(known).toEqual(await guess('nobody@example.test', 6, 'c'));
  expect(known[0]).toBe('Incorrect email or password. 4 tries left in the next 10 minutes.');
  expect(known[3]).toBe('Incorrect email or password. 1 try left in the next 10 minutes.');
  expect(known[4]).toBe('Incorrect email or password. No tries left. Try again in 10 minutes.');
  expect(known[5]).toBe(
    'Too many tries for this email from your network. Try again in 10 minutes, or use a browser you’ve signed in with before.',
  );
  // Even the right password is refused, or guessing could continue.
  expect(await say(email, password, 'c')).toBe(known[5]);
});

it('the right password resets the count of tries', async () => {
  const { email } = await signedUp();
  await guess(email, 4, 'd');
  expect(await say(email, password, 'd')).toBe('in');
  expect(await say(email, 'wrong', 'd')).toContain('4 tries left');
});

it.each([undefined, {}, { email: 'x', password: 'y' }, { email: ['a'], password: {} }])(
  'sign-in refuses the credentials %j',
  async (given) => {
    expect(await authenticate(given, 'g')).toMatchObject({ kind: 'refused' });
  },
);

describe('a stranger’s guesses', () => {
  let owner: { id: string; email: string };
  let browser: KnownBrowser | null;
  beforeAll(async () => {
    owner = await signedUp();
    browser = await openBrowser(await sealBrowser(null, owner.id));
    expect((await guess(owner.email, 6, 'stranger')).at(-1)).toContain('Too many tries');
  });

  it('the owner signs in from another address while a stranger guesses', async () => {
    expect(await say(owner.email, password, 'owner')).toBe('in');
  });

  it('the owner signs in from the guesser’s address with a known browser', async () => {
    expect(await say(owner.email, password, 'stranger')).toContain('Too many tries');
    expect(await say(owner.email, password, 'stranger', browser)).toBe('in');
  });

  it('a known browser has limited tries, and no advantage at other accounts', async () => {
    expect((await guess(owner.email, 11, 'owner', browser)).at(-1)).toContain('Too many tries');
    const other = await signedUp();
    expect((await guess(other.email, 6, 'stranger', browser)).at(-1)).toContain('Too many tries');
  });
});

it('only a cookie that the site sealed marks a browser as known', async () => {
  const one = randomUUID();
  const two = randomUUID();
  const first = await openBrowser(await sealBrowser(null, one));
  const both = await openBrowser(await sealBrowser(first, two));
  expect(both).toEqual({ id: first!.id, accounts: [two, one] });
  const sealed = await sealBrowser(null, one);
  vi.stubEnv('NEXTAUTH_SECRET', 'another secret');
  expect(await openBrowser(sealed)).toBeNull();
  expect(await openBrowser('nonsense')).toBeNull();
  expect(await openBrowser(undefined)).toBeNull();
});
