/** Whoever asks for something, as policies see them. Roles within a cohort will be asked of the cohort, not stored here. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import type { Session } from './session-token.ts';

export type Actor = { id: string; name: string; email: string; operator: boolean };

/** Whose a session is, as the database has it now: null where it was signed out of, its version has moved on, or the account was removed. */
export const actorOfSession = (database: PrismaClient, { id, accountId, version }: Session): Promise<Actor | null> =>
  // Not findUnique: Prisma would put those that are asked at once into one transaction, which costs two more round trips.
  database.account.findFirst({
    where: {
      id: accountId,
      sessionVersion: version,
      removedAt: null,
      sessions: { none: { id, endedAt: { not: null } } },
    },
    select: { id: true, name: true, email: true, operator: true },
  });
