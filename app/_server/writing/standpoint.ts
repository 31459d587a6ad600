/** How a reader is related to a text's writer, through open cohorts. */
import { ownIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { isOfCohort } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';
import type { Standpoint } from './policy.ts';

/** A text's subject, writer and submission time. */
type Judged = {
  accountId: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  createdAt: Date;
};

type Source = Pick<Prisma.TransactionClient, 'membership' | 'attempt'>;

/** The actor's relationship to a text's writer. Inside a transaction, pass it as `from`. */
export async function standpointOf(
  actor: Actor,
  writing: Judged,
  from: Source = database(),
): Promise<Standpoint & { cohortIds: string[] }> {
  const cohorts = (await listCohortsOf(writing, from)).map(({ cohortId }) => cohortId);
  const attemptOpen = await isAttemptOpen(writing, from);
  const taught = await from.membership.findMany({
    where: { accountId: actor.id, role: 'instructor', leftAt: null, cohortId: { in: cohorts } },
  });
  const cohortIds = taught.map(({ cohortId }) => cohortId);
  return { writerInCohort: cohorts.length > 0, instructs: cohortIds.length > 0, attemptOpen, cohortIds };
}

/** The open cohorts whose instructors review a text. Only the cohort that set an own incident has its key. */
async function listCohortsOf(writing: Judged, from: Source): Promise<{ cohortId: string }[]> {
  const id = ownIdOf(writing.incident);
  const cohort = { archivedAt: null, ...(id !== null && { ownIncidents: { some: { id } } }) };
  const memberships = await from.membership.findMany({
    where: { accountId: writing.accountId, role: 'learner', cohort },
    select: { cohortId: true, joinedAt: true, leftAt: true },
  });
  return memberships.filter((membership) => isOfCohort(membership, writing));
}

/** An explanation's key helps no attempt. As in `listHidings`, an attempt is open until its row says otherwise. */
const isAttemptOpen = async ({ kind, accountId, kata, incident }: Judged, from: Source): Promise<boolean> =>
  kind !== 'explanation' && (await from.attempt.count({ where: { accountId, kata, incident, endedAt: null } })) > 0;
