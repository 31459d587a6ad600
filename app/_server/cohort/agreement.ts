/** What learners agreed to show the instructors of their cohorts, and how they agree to more. */
import type { Actor } from '../account/actor.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { refused } from '../refusal.ts';
import { isOfCohort } from '../review/policy.ts';
import type { CohortDone } from './cohorts.ts';
import { mayAnswerSharing } from './policy.ts';

/** Somebody's place in a cohort, as the settings tell them who sees what. */
export type Place = {
  /** Of the cohort. */
  id: string;
  name: string;
  /** Their names, those who came first in front. */
  instructors: string[];
} & (
  | { kind: 'instructs' }
  /** A learner in a cohort whose instructors see no work for now. */
  | { kind: 'archived' }
  | { kind: 'shares'; since: Date }
  /** Joined when instructors saw less, and has not agreed to more. `asked`: and has said so. */
  | { kind: 'keeps'; since: Date; asked: boolean }
  /** Left, with texts there that its instructors still see. */
  | { kind: 'left'; at: Date }
);

/** Every cohort that this actor is in, and those they left that still see something of theirs; the oldest membership first. */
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

/** The cohort whose question this actor has not answered, one at a time; null where there is none. */
export async function selectOptionalQuestion(actor: Actor): Promise<{ id: string; name: string } | null> {
  return database().cohort.findFirst({
    where: {
      archivedAt: null,
      memberships: {
        some: { accountId: actor.id, role: 'learner', leftAt: null, sharesSince: null, declinedAt: null },
      },
    },
    select: { id: true, name: true },
    orderBy: { id: 'asc' },
  });
}

/** Keeps a learner's answer. Nobody takes back what they agreed to but by leaving. */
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
  // Where two tabs agree, the first moment stays.
  await database().membership.updateMany({
    where: { ...present, sharesSince: null },
    data: shares ? { sharesSince: now(), declinedAt: null } : { declinedAt: now() },
  });
  return { kind: 'done' };
}
