/** What learners have agreed to show their instructors, and how they agree to more. */
import { now } from '#domain/clock.ts';
import { database } from '../database.ts';
import { refused } from '../refusal.ts';
import type { Actor } from '../session/actor.ts';
import type { CohortDone } from './cohorts.ts';
import { listOwnCohorts } from './own-memberships.ts';
import { mayAnswerSharing } from './policy.ts';
import { isOfCohort } from './sharing.ts';

/** A user's membership of a cohort, as Settings describes it: who sees what. */
export type Place = {
  /** The cohort's id. */
  id: string;
  name: string;
  /** The instructors' names, in the order they joined. */
  instructors: string[];
} & (
  | { kind: 'instructs' }
  /** A learner in an archived cohort, whose instructors currently see no work. */
  | { kind: 'archived' }
  | { kind: 'shares'; since: Date }
  /**
   * A learner who joined when instructors saw less and has not agreed to more. `asked` means that they have declined.
   */
  | { kind: 'keeps'; since: Date; asked: boolean }
  /** A learner who has left, but whose texts the instructors still see. */
  | { kind: 'left'; at: Date }
);

/**
 * Lists the actor's cohorts, oldest membership first. Includes cohorts they have left that still see some of their
 * work.
 */
export async function listPlaces(actor: Actor): Promise<Place[]> {
  const [memberships, texts] = await Promise.all([
    database().membership.findMany({
      where: { accountId: actor.id },
      include: {
        cohort: {
          include: {
            memberships: {
              where: { role: 'instructor', leftAt: null, account: { removedAt: null } },
              select: { account: { select: { name: true } } },
              orderBy: { joinedAt: 'asc' },
            },
          },
        },
      },
      orderBy: [{ joinedAt: 'asc' }, { cohortId: 'asc' }],
    }),
    database().writing.findMany({ where: { accountId: actor.id }, select: { createdAt: true } }),
  ]);
  return memberships.flatMap(({ cohort, ...membership }): Place[] => {
    const instructors = cohort.memberships.map(({ account }) => account.name);
    const place = { id: cohort.id, name: cohort.name, instructors };
    const { role, joinedAt, leftAt, sharesSince, declinedAt } = membership;
    const archived = cohort.archivedAt !== null;
    if (leftAt !== null) {
      const seen = !archived && role === 'learner' && texts.some((text) => isOfCohort(membership, text));
      return seen ? [{ ...place, kind: 'left', at: leftAt }] : [];
    }
    if (role === 'instructor') return [{ ...place, kind: 'instructs' }];
    if (archived) return [{ ...place, kind: 'archived' }];
    if (sharesSince !== null) return [{ ...place, kind: 'shares', since: sharesSince }];
    return [{ ...place, kind: 'keeps', since: joinedAt, asked: declinedAt !== null }];
  });
}

/** The next cohort whose sharing question the actor has not answered, or null. */
export async function selectOptionalQuestion(actor: Actor): Promise<{ id: string; name: string } | null> {
  const unanswered = (await listOwnCohorts(actor.id)).filter(({ answeredSharing }) => !answeredSharing);
  // Ids are in the order of creation.
  const [oldest] = unanswered.toSorted((one, other) => (one.id < other.id ? -1 : 1));
  return oldest ? { id: oldest.id, name: oldest.name } : null;
}

/** Stores a learner's answer. They can withdraw their agreement only by leaving. */
export async function answerSharing(actor: Actor, cohortId: string, shares: boolean): Promise<CohortDone> {
  const present = { cohortId, accountId: actor.id, leftAt: null };
  const membership = await database().membership.findFirst({ where: present, include: { cohort: true } });
  const decision = mayAnswerSharing(
    membership && {
      role: membership.role,
      archived: membership.cohort.archivedAt !== null,
      shares: membership.sharesSince !== null,
    },
    shares,
  );
  if (decision.kind === 'denied') return refused(decision.message);
  // If two tabs both agree, the earlier time is kept.
  await database().membership.updateMany({
    where: { ...present, sharesSince: null },
    data: shares ? { sharesSince: now(), declinedAt: null } : { declinedAt: now() },
  });
  return { kind: 'done' };
}
