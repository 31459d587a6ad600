/** Decides whose work an instructor sees: only what the learners agreed to share. */
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';

/**
 * Matches memberships whose work the cohort's managers see: the cohort is open, and the learner is still in it and has
 * agreed.
 */
export const sharing = {
  role: 'learner',
  leftAt: null,
  sharesSince: { not: null },
  cohort: { archivedAt: null },
} as const;

/** A learner whose work this actor sees, and the cohort in which they share it. */
export interface WorkOwner {
  id: string;
  name: string;
  cohort: { id: string; name: string };
}

/**
 * Returns null if the actor cannot see this learner's work, or is that learner. Of several cohorts, picks the one
 * joined last.
 */
export async function selectWorkOwner(actor: Actor, accountId: string): Promise<WorkOwner | null> {
  if (actor.id === accountId) return null;
  const instructs = { memberships: { some: { accountId: actor.id, role: 'instructor', leftAt: null } } } as const;
  const found = await database().membership.findFirst({
    where: { ...sharing, accountId, cohort: { ...sharing.cohort, ...(actor.operator ? {} : instructs) } },
    orderBy: { joinedAt: 'desc' },
    select: { account: { select: { name: true } }, cohort: { select: { id: true, name: true } } },
  });
  return found && { id: accountId, name: found.account.name, cohort: found.cohort };
}

/**
 * Whether the actor sees a learner's attempts, submissions and standing, as an instructor of their cohort or as an
 * operator.
 */
export const seesWorkOf = async (actor: Actor, accountId: string): Promise<boolean> =>
  (await selectWorkOwner(actor, accountId)) !== null;

/**
 * Whether a text belongs to a cohort: its writer is a member now, or was when they submitted it. Otherwise a learner
 * could leave, read the key to a waiting text, and rejoin with an answer based on it. `leftAt` is null for a current
 * member.
 */
export const isOfCohort = (
  { joinedAt, leftAt }: { joinedAt: Date; leftAt: Date | null },
  writing: { createdAt: Date },
): boolean => leftAt === null || (joinedAt <= writing.createdAt && writing.createdAt < leftAt);
