/** How a reader is related to a text's writer, through open cohorts. */
import type { WritingKind } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Relationship } from './policy.ts';
import { cohortsOf, readWritersCohorts, type WritersCohort } from './text-cohorts.ts';

/** A text's subject, writer and submission time. */
type Judged = {
  accountId: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  createdAt: Date;
};

/** The actor's relationship to a text's writer, and the text's cohorts. Inside a transaction, pass it as `from`. */
export async function relationshipOf(
  actor: Actor,
  writing: Judged,
  from: Prisma.TransactionClient = database(),
): Promise<Relationship & { cohorts: WritersCohort[] }> {
  const cohorts = cohortsOf(writing, await readWritersCohorts(from, actor.id, [writing.accountId]));
  const attemptOpen = await isAttemptOpen(writing, from);
  return { writerInCohort: cohorts.length > 0, instructs: cohorts.some(({ taught }) => taught), attemptOpen, cohorts };
}

/**
 * An explanation's key helps no attempt, and practice hides nothing, because it has no end. As in `listHidings`, an
 * attempt is open until its row says otherwise.
 */
const isAttemptOpen = async (
  { kind, accountId, kata, incident }: Judged,
  from: Prisma.TransactionClient,
): Promise<boolean> =>
  kind !== 'explanation' &&
  (await from.attempt.count({ where: { accountId, kata, incident, mode: { not: 'practice' }, endedAt: null } })) > 0;
