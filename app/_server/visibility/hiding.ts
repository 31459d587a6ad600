/** What an open from-memory attempt hides. Every query that returns old work checks this first. */
import { cache } from 'react';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';
import type { Hiding } from './policy.ts';

/**
 * An attempt counts as open until its row says otherwise, so nothing has been revealed if time is granted at the last
 * moment. Read once per page.
 */
export const listHidings = (actor: Actor): Promise<Hiding[]> => readHidings(actor.id);

const readHidings = cache(async (accountId: string): Promise<Hiding[]> => {
  const rows = await database().attempt.findMany({
    where: { accountId, mode: 'from_memory', endedAt: null },
    select: { kata: true, id: true, startedAt: true },
  });
  return rows.map(({ kata, id, startedAt }) => ({ kata, attempt: id, since: startedAt }));
});

/** `maySeeOldWork` as a condition on attempts. */
export const seenAttempts = (hidings: readonly Hiding[]): Prisma.AttemptWhereInput => ({
  NOT: hidings.map(({ kata, attempt }) => ({ kata, id: { not: attempt } })),
});
