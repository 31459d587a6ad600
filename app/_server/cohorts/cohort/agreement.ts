/** What learners have agreed to show their instructors, and how they agree to more. */
import { byDate } from '#content/course/date-order.ts';
import { lacksFigure } from '#content/course/score.ts';
import { now } from '#domain/clock.ts';
import { finalGradesSchema } from '#domain/grade/final-format.ts';
import type { OwnMembership } from '#domain/work/access/own-courses.ts';
import { isOfCohort } from '#domain/work/access/reviewers.ts';
import { listWritingTimes } from '#domain/work/writing/versions.ts';
import { resumeRegrades } from '#domain/work/regrade/assignment/regrades.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { CohortDone } from './cohorts.ts';
import { holdCohort } from './hold-cohort.ts';
import { listOwnCohorts } from './own-memberships.ts';
import { mayAnswerSharing } from './policy.ts';

/** A user's membership of a cohort, as Settings describes it: who sees what. */
export type DescribedMembership = {
  /** The cohort's id. */
  id: string;
  name: string;
  /** The instructors' names, in the order they joined. */
  instructors: string[];
  /** Whether they have agreed that their grades and graded work stay with the cohort. */
  gradesStay: boolean;
  /** One per assignment by date, if the cohort kept them when it was archived. `reason` is that of adjusted points. */
  finalGrades: { title: string; points: number; outOf: number; reason?: string }[];
} & (
  | { kind: 'instructs' }
  /** A learner in an archived cohort, whose instructors currently see no work. */
  | { kind: 'archived' }
  | { kind: 'shares'; since: Date }
  /**
   * A learner who joined when instructors saw less and has not agreed to more. `asked` means that they have declined.
   */
  | { kind: 'keeps'; since: Date; asked: boolean }
  /** A learner who has left, but whose texts or grades the instructors still see. */
  | { kind: 'left'; at: Date; archived: boolean }
);

/**
 * Lists the actor's cohorts, oldest membership first. Includes cohorts they have left that still see some of their
 * work.
 */
export async function listPlaces(actor: Actor): Promise<DescribedMembership[]> {
  const [memberships, texts] = await Promise.all([
    database().membership.findMany({
      where: { accountId: actor.id },
      include: {
        cohort: {
          include: {
            adjustments: { where: { accountId: actor.id, points: { not: null } }, orderBy: { createdAt: 'desc' } },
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
    listWritingTimes(asViewer(actor)),
  ]);
  return memberships.flatMap(({ cohort, ...membership }): DescribedMembership[] => {
    const instructors = cohort.memberships.map(({ account }) => account.name);
    const gradesStay = membership.gradesStaySince !== null;
    const kept = finalGradesSchema.nullable().parse(membership.finalGrades)?.grades ?? [];
    const finalGrades = kept
      .filter((grade) => !grade.hidden && !grade.exempt && !lacksFigure(grade))
      // The course's own order follows its katas, and so would give away that of an exam which the learner missed.
      .toSorted((one, other) => one.title.localeCompare(other.title, 'en', { numeric: true }))
      .map((one) => ({
        ...one,
        supervised: Boolean(one.exam),
        opens: one.opensMs,
        due: one.dueMs,
        closes: one.closesMs,
      }))
      .toSorted(byDate)
      .map((grade) => ({
        title: grade.title,
        points: grade.points,
        outOf: grade.outOf,
        reason:
          grade.adjusted === 'no'
            ? undefined
            : cohort.adjustments.find(({ assignment }) => assignment === grade.assignment)?.reason,
      }));
    const place = { id: cohort.id, name: cohort.name, instructors, gradesStay, finalGrades };
    const { role, joinedAt, leftAt, sharesSince, declinedAt } = membership;
    const archived = cohort.archivedAt !== null;
    if (leftAt !== null) {
      const seen = gradesStay || kept.length > 0 || (!archived && texts.some((text) => isOfCohort(membership, text)));
      return role === 'learner' && seen ? [{ ...place, kind: 'left', at: leftAt, archived }] : [];
    }
    if (role === 'instructor') return [{ ...place, kind: 'instructs' }];
    if (archived) return [{ ...place, kind: 'archived' }];
    if (sharesSince !== null) return [{ ...place, kind: 'shares', since: sharesSince }];
    return [{ ...place, kind: 'keeps', since: joinedAt, asked: declinedAt !== null }];
  });
}

/** A cohort whose learner has given only an earlier consent. `shares`: that already shows their work. */
export type Question = Pick<OwnMembership, 'id' | 'name' | 'shares'>;

/** The next cohort whose sharing question the actor has not answered, or null. */
export async function selectOptionalQuestion(actor: Actor): Promise<Question | null> {
  const unanswered = (await listOwnCohorts(actor.id)).filter(({ answeredSharing }) => !answeredSharing);
  // Ids are in the order of creation.
  const [oldest] = unanswered.toSorted((one, other) => (one.id < other.id ? -1 : 1));
  return oldest ? { id: oldest.id, name: oldest.name, shares: oldest.shares } : null;
}

/** Stores a learner's answer to today's consent, which includes sharing. A no leaves their earlier consent as it is. */
export async function answerSharing(actor: Pick<Actor, 'id'>, cohortId: string, agrees: boolean): Promise<CohortDone> {
  const present = { cohortId, accountId: actor.id, leftAt: null };
  const membership = await database().membership.findFirst({ where: present, include: { cohort: true } });
  const decision = mayAnswerSharing(membership, agrees);
  if (decision.kind === 'denied') return refused(decision.message);
  const at = now();
  // If two tabs both agree, the earlier time is kept.
  return holdCohort(cohortId, 'member', async (transaction, isOpen) => {
    if (!isOpen) return refused('This cohort has just been archived.');
    await transaction.membership.updateMany({
      where: { ...present, sharesSince: null },
      data: agrees ? { sharesSince: at, declinedAt: null } : { declinedAt: at },
    });
    await transaction.membership.updateMany({
      where: { ...present, gradesStaySince: null },
      data: agrees ? { gradesStaySince: at, gradesDeclinedAt: null } : { gradesDeclinedAt: at },
    });
    if (agrees) await resumeRegrades(transaction, cohortId);
    return { kind: 'done' };
  });
}
