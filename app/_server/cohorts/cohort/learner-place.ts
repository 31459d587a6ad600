/** A learner's membership of a cohort. Its managers can see it, and the learner sees the same view. */
import type { ExtraTime } from '#contract/teaching/extra-time.ts';
import { isUuid } from '#domain/uuid.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayManageCohort } from './policy.ts';

export interface LearnerPlace {
  id: string;
  name: string;
  cohort: { id: string; name: string };
  joinedAt: Date;
  /** Null while they are a member. Afterwards only their grades and the kept work may be shown (domain/work/access/sharing.ts). */
  leftAt: Date | null;
  /** Whether they have agreed to that. */
  gradesStay: boolean;
  /** What their timed attempts get beyond the limit. */
  extra: ExtraTime;
  /** Whether they share their work in this cohort, which ends when they leave. */
  shares: boolean;
  /** Whether the actor is this learner. */
  own: boolean;
  /** Whether the actor may read the learner's prose, even if the learner shares nothing more. */
  reads: boolean;
}

/** Returns null for anyone else, and if the cohort is archived or the learner left under an earlier consent. */
export async function selectOptionalPlace(
  actor: Actor,
  cohortId: string,
  accountId: string,
): Promise<LearnerPlace | null> {
  if (!isUuid(cohortId) || !isUuid(accountId)) return null;
  const found = await database().membership.findFirst({
    where: {
      cohortId,
      accountId,
      role: 'learner',
      cohort: { archivedAt: null },
      OR: [{ leftAt: null }, { gradesStaySince: { not: null } }],
    },
    include: {
      account: { select: { name: true } },
      cohort: {
        select: { name: true, memberships: { where: { accountId: actor.id, leftAt: null }, select: { role: true } } },
      },
    },
  });
  if (found === null) return null;
  const role = found.cohort.memberships[0]?.role ?? null;
  const own = actor.id === accountId;
  if (!own && mayManageCohort(actor, role).kind === 'denied') return null;
  const shares = found.sharesSince !== null && found.leftAt === null;
  return {
    id: accountId,
    name: found.account.name,
    cohort: { id: cohortId, name: found.cohort.name },
    joinedAt: found.joinedAt,
    leftAt: found.leftAt,
    gradesStay: found.gradesStaySince !== null,
    extra: { percent: found.extraPercent, minutes: found.extraMinutes },
    shares,
    own,
    reads: own || shares || role === 'instructor',
  };
}
