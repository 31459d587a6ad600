/** A person's role in a cohort, and who instructs whom. */
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Departing, Role, StaffPlace } from './policy.ts';

type Source = Pick<Prisma.TransactionClient, 'membership'>;

/** A user's current membership of a cohort. Pass `from` to read inside a transaction. */
export const placeIn = (cohortId: string, accountId: string, from: Source = database()): Promise<StaffPlace> =>
  from.membership.findFirst({ where: { cohortId, accountId, leftAt: null }, select: { role: true, assistant: true } });

export const roleIn = async (cohortId: string, accountId: string, from?: Source): Promise<Role> =>
  (await placeIn(cohortId, accountId, from))?.role ?? null;

/** Matches the memberships of instructors who are no assistants. */
export const leading = { role: 'instructor', assistant: false, leftAt: null } as const;

/**
 * Call it under the cohort's lock, so that two who act at once cannot leave it without an instructor. Neither an
 * assistant nor a removed account replaces one.
 */
export async function readDeparting(cohortId: string, id: string, from: Source): Promise<Departing> {
  const place = await placeIn(cohortId, id, from);
  if (place?.role !== 'instructor' || place.assistant) return { id, place, isLastInstructor: false };
  const others = { cohortId, ...leading, account: { id: { not: id }, removedAt: null } };
  return { id, place, isLastInstructor: (await from.membership.count({ where: others })) === 0 };
}

/** The names of a cohort's instructors, in the order they joined, without removed accounts. */
export async function listInstructors(cohortId: string): Promise<string[]> {
  const instructors = await database().$select<{ name: string }[]>`
    select a.name from "Membership" m join "Account" a on a.id = m."accountId"
    where m."cohortId" = ${cohortId}::uuid and m.role = 'instructor' and m."leftAt" is null and a."removedAt" is null
    order by m."joinedAt"`;
  return instructors.map(({ name }) => name);
}

/** Matches the open cohorts that this account instructs. */
const instructedBy = (accountId: string): Prisma.CohortWhereInput => ({
  archivedAt: null,
  memberships: { some: { accountId, role: 'instructor', leftAt: null } },
});

/** Whether this actor currently instructs the learner, regardless of any submitted text. */
export async function instructsLearner(actor: Actor, accountId: string): Promise<boolean> {
  const where = { accountId, role: 'learner', leftAt: null, cohort: instructedBy(actor.id) } as const;
  return actor.id !== accountId && (await database().membership.count({ where })) > 0;
}

/**
 * The cohort in which one instructs the other, for the change log. If there are several, the one that the learner
 * joined last.
 */
export async function cohortBetween(
  from: Source,
  instructorId: string,
  learnerId: string,
): Promise<string | undefined> {
  const membership = await from.membership.findFirst({
    where: { accountId: learnerId, role: 'learner', cohort: instructedBy(instructorId) },
    orderBy: [{ leftAt: { sort: 'desc', nulls: 'first' } }, { joinedAt: 'desc' }],
    select: { cohortId: true },
  });
  return membership?.cohortId;
}
