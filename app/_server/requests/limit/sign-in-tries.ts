/**
 * Counts tries at a password. A whole hall arrives as strangers, so a stranger's three counts share one statement, and so
 * do their refunds. Both lock the rows in the same order.
 */
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { countingTry, createLimiter, rowKey, type Taken, waitMsFor } from './limiter.ts';
import { emailKey, signInLimits } from './limits.ts';
import { countedTries, freeTries, slowDownMs } from './slow-down.ts';

export interface CountedTry extends Extract<Taken, { kind: 'taken' }> {
  delayMs: number;
  /** For the right password. */
  refund(): Promise<unknown>;
}

type Counted = CountedTry | Extract<Taken, { kind: 'exceeded' }>;

const { byBrowser, byEmailAndAddress, ofAccount, ofAddress } = signInLimits;
const knownTries = createLimiter(...byBrowser);
const strangersTries = createLimiter(...byEmailAndAddress);
const accountsTries = createLimiter(...ofAccount);

/** From a browser that has signed in to this account before. */
export async function countKnownTry(browserId: string, accountId: string): Promise<Counted> {
  const key = `${browserId} ${accountId}`;
  const taken = await knownTries.take(key);
  return taken.kind === 'exceeded' ? taken : { ...taken, delayMs: 0, refund: () => knownTries.forget(key) };
}

/** A slowing count is null at its ceiling. */
type Counts = Record<'tries' | 'endsMs', number> & Record<'atAccount' | 'fromAddress', number | null>;

/**
 * The delay grows with earlier failures, whether at one account from many addresses or at many accounts from one. Those
 * counts never refuse a try, because that would also lock out the account's owner and everyone else behind the address.
 */
export async function countStrangersTry(email: string, address: string): Promise<Counted> {
  const key = emailKey(`${email} ${address}`);
  const [counts] = await database().$select<Counts[]>`
    with own as (${countingTry(byEmailAndAddress, key, Prisma.sql`(select) as once`)}),
      account as (${countingTry(ofAccount, emailKey(email), Prisma.sql`own`)}),
      address as (${countingTry(ofAddress, address, Prisma.sql`own`)})
    select points as tries, expire::float8 as "endsMs",
      (select points from account) as "atAccount", (select points from address) as "fromAddress"
    from own`;
  if (counts === undefined) {
    const [{ ms }] = await database().$select<
      [{ ms: number | null }]
    >`select ${waitMsFor(byEmailAndAddress, key)} as ms`;
    return { kind: 'exceeded', retryInMs: ms ?? 0 };
  }
  const [, allowed] = byEmailAndAddress;
  return {
    kind: 'taken',
    left: allowed - counts.tries,
    resetsInMs: Math.max(0, counts.endsMs - Date.now()),
    delayMs: Math.max(
      slowDownMs(counts.atAccount ?? countedTries, freeTries.account),
      slowDownMs(counts.fromAddress ?? countedTries, freeTries.address),
    ),
    refund: () => database().$select`
      with own as (delete from "RateLimit" where key = ${rowKey(byEmailAndAddress, key)} returning true),
        account as (${givingBack(rowKey(ofAccount, emailKey(email)))}),
        address as (${givingBack(rowKey(ofAddress, address))})
      select (table own), (table account), (table address)`,
  };
}

const givingBack = (key: string): Prisma.Sql =>
  Prisma.sql`update "RateLimit" set points = points - 1 where key = ${key} and points > 0 returning true`;

/** Clears the failed tries of a user who has just set a new password, so that they can sign in at once. */
export async function forgetTries(
  { id, email }: { id: string; email: string },
  address: string,
  browser: { id: string } | null,
): Promise<void> {
  await Promise.all([
    strangersTries.forget(emailKey(`${email} ${address}`)),
    accountsTries.forget(emailKey(email)),
    browser && knownTries.forget(`${browser.id} ${id}`),
  ]);
}
