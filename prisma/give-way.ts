/**
 * A transaction that waits for a lock while it holds others spreads one stall to many people. It gives way instead: it
 * rolls back, and tries again later.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Prisma } from './generated/client.ts';
import { stallMs } from './time-limits.ts';

/** Long enough for PostgreSQL to end a stalled holder's transaction. */
export const patienceMs = stallMs + 5000;
const pauseMs = 100;

/** Prisma keeps PostgreSQL's code in a different place for each kind of query. */
const textOf = (error: unknown): string =>
  error instanceof Error ? JSON.stringify([error, error.cause, error.message]) : '';

/** By PostgreSQL's codes for a lock that timed out and for a deadlock. */
export const isBusy = (error: unknown): boolean => /"(55P03|40P01)"/.test(textOf(error));

/** PostgreSQL took this process for stalled, or the connection closed between statements. Nothing was committed. */
const wasCutOff = (error: unknown): boolean => /"25P03"|connection error and is not queryable/.test(textOf(error));

/** Runs the rest of a transaction. It throws an error that `isBusy` rather than wait more than a moment for a lock. */
export async function givingWay<T>(transaction: Prisma.TransactionClient, work: () => Promise<T>): Promise<T> {
  await transaction.$executeRaw`set local lock_timeout = '250ms'`;
  const result = await work();
  // The commit takes a lock for its notifications, and must not give way.
  await transaction.$executeRaw`set local lock_timeout to default`;
  return result;
}

/** Repeats a transaction that gives way. Throws its last error after `patienceMs`. */
export async function whenFree<T>(transact: () => Promise<T>): Promise<T> {
  const untilMs = performance.now() + patienceMs;
  for (;;) {
    try {
      return await transact();
    } catch (error) {
      if (!(isBusy(error) || wasCutOff(error)) || performance.now() > untilMs) throw error;
    }
    await sleep(pauseMs);
  }
}

/** Each round returns the items that it had to skip, which the next one gets. Returns those that are left in the end. */
export async function inRounds<Item>(
  items: readonly Item[],
  round: (items: readonly Item[]) => Promise<Item[]>,
  forMs = patienceMs,
): Promise<Item[]> {
  let left = await round(items);
  const untilMs = performance.now() + forMs;
  while (left.length > 0 && performance.now() <= untilMs) {
    await sleep(pauseMs);
    left = await round(left);
  }
  return left;
}

/** Runs one transaction per item, and comes back to those that gave way. Returns the items that stayed busy. */
export function eachWhenFree<Item>(
  items: readonly Item[],
  transact: (item: Item) => Promise<void>,
  forMs = patienceMs,
): Promise<Item[]> {
  const round = async (some: readonly Item[]): Promise<Item[]> => {
    const skipped: Item[] = [];
    for (const item of some)
      await transact(item).catch((error: unknown) => {
        if (!(isBusy(error) || wasCutOff(error))) throw error;
        skipped.push(item);
      });
    return skipped;
  };
  return inRounds(items, round, forMs);
}
