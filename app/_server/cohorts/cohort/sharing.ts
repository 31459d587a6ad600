/** Decides whose work an instructor sees: only what the learners agreed to share. kept-work.ts covers leavers. */
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { instructedBy } from './roles.ts';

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

/** Matches the open cohorts that the actor manages. */
export const managedBy = (actor: Actor): Prisma.CohortWhereInput =>
  actor.operator ? { archivedAt: null } : instructedBy(actor.id);

/** A learner whose work this actor sees, and the cohort in which they share it. */
export interface WorkOwner {
  id: string;
  name: string;
  cohort: { id: string; name: string };
  /** Whether they have left it, so that their attempts' pages are closed to the actor. */
  left: boolean;
  /** The exam's assignment, if the actor sees this work only because it is part of a sitting. */
  exam?: string;
}

/**
 * Returns null if the actor cannot see this learner's work, or is that learner. Of several cohorts, picks the one
 * joined last.
 */
export async function selectWorkOwner(actor: Actor, accountId: string): Promise<WorkOwner | null> {
  if (actor.id === accountId) return null;
  const found = await database().membership.findFirst({
    where: { ...sharing, accountId, cohort: managedBy(actor) },
    orderBy: { joinedAt: 'desc' },
    select: { account: { select: { name: true } }, cohort: { select: { id: true, name: true } } },
  });
  return found && { id: accountId, name: found.account.name, cohort: found.cohort, left: false };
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
