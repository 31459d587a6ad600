/** The signed-in user, as policies see them. Cohort roles are not stored here: policies read them from the cohort. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import type { Session } from './session-token.ts';

export type Actor = { id: string; name: string; email: string; operator: boolean };

/**
 * Looks up a session's owner. Returns null if the session was signed out, its version is outdated, or the account was
 * removed.
 */
export const actorOfSession = (database: PrismaClient, { id, accountId, version }: Session): Promise<Actor | null> =>
  // Not findUnique: Prisma would batch concurrent calls into one transaction, which costs two more round trips.
  database.account.findFirst({
    where: {
      id: accountId,
      sessionVersion: version,
      removedAt: null,
      sessions: { none: { id, endedAt: { not: null } } },
    },
    select: { id: true, name: true, email: true, operator: true },
  });
