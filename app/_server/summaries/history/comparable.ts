/**
 * Lists what an attempt's work can be compared with: drafts and submissions from the learner's other attempts of the
 * kata.
 */
import type { Mode } from '#contract/attempt/attempt.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { unhidden } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { isSharedWith, visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export type ComparableAttempt = {
  id: string;
  mode: Mode;
  number: number;
  startedAt: Date;
  /** The newest ones, newest first. */
  drafts: { revision: number; savedAt: Date }[];
  submissions: { id: string; createdAt: Date }[];
};

/** A longer list would be hard to search. A URL can still name older work. */
const attemptsMax = 20;
const worksMax = 40;

/**
 * The other attempts of the same kata and, if it has incidents, the same incident. Newest first, without empty
 * attempts.
 */
export async function listComparable(actor: Actor, attempt: string): Promise<ComparableAttempt[]> {
  const visibility = await visibilityOfAttempt(asViewer(actor), attempt);
  if (visibility.kind !== 'shown') return [];
  const { accountId, kata, incident } = visibility.work;
  const viewer = asViewer(actor);
  const seen = await viewer.select<{ id: string }[]>`
    select id from "Attempt" as other where "accountId" = ${accountId}::uuid and kata = ${kata}
      and ${isSharedWith(viewer, accountId, Prisma.sql`other.id`, null)}
      and ${unhidden(await listHidings(viewer), Prisma.sql`kata`, Prisma.sql`id`)}`;
  const rows = await database().attempt.findMany({
    where: {
      incident,
      id: { in: seen.map(({ id }) => id), not: attempt },
      OR: [{ drafts: { some: {} } }, { submissions: { some: {} } }],
    },
    orderBy: { number: 'desc' },
    take: attemptsMax,
    select: {
      id: true,
      mode: true,
      number: true,
      startedAt: true,
      drafts: { orderBy: { revision: 'desc' }, take: worksMax, select: { revision: true, savedAt: true } },
      submissions: { orderBy: { createdAt: 'desc' }, take: worksMax, select: { id: true, createdAt: true } },
    },
  });
  return rows.map((row) => ({ ...row, mode: modeOf(row.mode) }));
}
