/** How two people are related through open cohorts. */
import { ownIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '../session/actor.ts';
import { database } from '../database.ts';
import { isOfCohort, type Standpoint } from './policy.ts';
import type { WritingKind } from '#domain/writing/texts.ts';

/** A text's subject, writer and submission time. */
type Judged = {
  accountId: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  createdAt: Date;
};

type Source = Pick<Prisma.TransactionClient, 'membership' | 'attempt'>;

const inOpenCohort = { cohort: { archivedAt: null } };

/** The actor's relationship to a text's writer. Inside a transaction, pass it as `from`. */
export async function standpointOf(actor: Actor, writing: Judged, from: Source = database()): Promise<Standpoint> {
  const cohorts = await listCohortsOf(writing, from);
  const attemptOpen = await isAttemptOpen(writing, from);
  const instructs = actor.id !== writing.accountId && (await instructsIn(actor, cohorts, from));
  return { writerInCohort: cohorts.length > 0, instructs, attemptOpen };
}

/** Whether this actor currently instructs the learner, regardless of any submitted text. */
export async function instructsLearner(actor: Actor, accountId: string): Promise<boolean> {
  const cohorts = await database().membership.findMany({
    where: { accountId, role: 'learner', leftAt: null, ...inOpenCohort },
    select: { cohortId: true },
  });
  return actor.id !== accountId && (await instructsIn(actor, cohorts, database()));
}

/**
 * The cohort in which one instructs the other, for the change log. If there are several, the one that the learner
 * joined last.
 */
export async function cohortBetween(
  from: Pick<Prisma.TransactionClient, 'membership'>,
  instructorId: string,
  learnerId: string,
): Promise<string | undefined> {
  const instructed = { some: { accountId: instructorId, role: 'instructor', leftAt: null } } as const;
  const membership = await from.membership.findFirst({
    where: { accountId: learnerId, role: 'learner', cohort: { archivedAt: null, memberships: instructed } },
    orderBy: [{ leftAt: { sort: 'desc', nulls: 'first' } }, { joinedAt: 'desc' }],
    select: { cohortId: true },
  });
  return membership?.cohortId;
}

/** The open cohorts whose instructors review a text. Only the cohort that set an own incident has its key. */
async function listCohortsOf(writing: Judged, from: Source): Promise<{ cohortId: string }[]> {
  const id = ownIdOf(writing.incident);
  const cohort = { ...inOpenCohort.cohort, ...(id !== null && { ownIncidents: { some: { id } } }) };
  const memberships = await from.membership.findMany({
    where: { accountId: writing.accountId, role: 'learner', cohort },
    select: { cohortId: true, joinedAt: true, leftAt: true },
  });
  return memberships.filter((membership) => isOfCohort(membership, writing));
}

const instructsIn = async (actor: Actor, cohorts: readonly { cohortId: string }[], from: Source): Promise<boolean> =>
  cohorts.length > 0 &&
  (await from.membership.count({
    where: {
      accountId: actor.id,
      role: 'instructor',
      leftAt: null,
      cohortId: { in: cohorts.map(({ cohortId }) => cohortId) },
    },
  })) > 0;

/**
 * An explanation is written at leisure, and its key helps no attempt. As in hiding.ts, an attempt is open until its row
 * says otherwise.
 */
const isAttemptOpen = async ({ kind, accountId, kata, incident }: Judged, from: Source): Promise<boolean> =>
  kind !== 'explanation' && (await from.attempt.count({ where: { accountId, kata, incident, endedAt: null } })) > 0;
