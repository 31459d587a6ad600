/**
 * A request that waits for a lock occupies a connection, and one stalled site can hold enough rows to fill another's
 * pool. So only a few requests may wait in the database. The others first wait here, until their row is free.
 */
import type { RowLock } from '#domain/work/attempt/open.ts';
import { inRounds } from '#prisma/give-way.ts';
import { database } from './database.ts';

const waitersMax = 3;
let waiters = 0;

export const mayWaitInDatabase = (): boolean => waiters < waitersMax;

/** Runs `work`, which takes the wanted lock. Throws if the row stays locked for longer than a stall can last. */
export async function waitingFor<T>(wanted: RowLock, work: () => Promise<T>): Promise<T> {
  if (!mayWaitInDatabase()) {
    const left = await inRounds([wanted], async () => ((await isLocked(wanted)) ? [wanted] : []));
    if (left.length > 0) throw new Error(`another transaction keeps a row locked: ${wanted.row.sql}`);
  }
  waiters += 1;
  return work().finally(() => (waiters -= 1));
}

async function isLocked({ row, lock }: RowLock): Promise<boolean> {
  const [{ locked }] = await database().$select<[{ locked: boolean }]>`
    select exists (${row}) and not exists (${row} ${lock} skip locked) as locked`;
  return locked;
}
