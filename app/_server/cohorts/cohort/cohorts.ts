/** Creates, renames and archives cohorts, and replaces their join codes. members.ts handles membership. */
import { dayMs } from '#contract/time-units.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { dropFinalGrades, keepFinalGrades } from '#domain/grade/final-grades.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { listRunningSittings } from '#domain/work/exam/sittings.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from './hold-cohort.ts';
import { refusalToLead } from './managed.ts';
import { mayMakeCohort, mayManageCohort, type Founder } from './policy.ts';
import { leading, roleIn } from './roles.ts';

export type CohortDone<Value = object> = ({ kind: 'done' } & Value) | Refused;

const standardCourse = publicKatas.all
  .filter(({ required }) => required)
  .map(({ slug, title }) => ({ kata: slug, title, timed: false }));

/** Creates a cohort with the standard course. */
export const makeCohort = (actor: Founder, name: string, timeZone = 'UTC'): Promise<CohortDone<{ id: string }>> =>
  createCohort(actor, { name }, (transaction, cohort) =>
    transaction.cohort.create({ data: { ...cohort, timeZone, assignments: { create: standardCourse } } }),
  );

/** Nobody can delete a cohort. The limit spares operators, who may set up a whole department. */
const cohortsPerDayMax = 20;
const doubleClickMs = 10_000;

/**
 * `insert` adds a course to `cohort`, whose only member is the actor. If they have just created a cohort with the same
 * `detail`, and nobody has joined it, this returns that one.
 */
export const createCohort = (
  actor: Founder,
  detail: { name: string; from?: string },
  insert: (transaction: Prisma.TransactionClient, cohort: Prisma.CohortCreateInput) => Promise<{ id: string }>,
): Promise<CohortDone<{ id: string }>> =>
  database().$transaction(async (transaction) => {
    const accountId = actor.id;
    const decision = mayMakeCohort(
      actor,
      (await transaction.membership.count({ where: { accountId, ...leading } })) > 0,
    );
    if (decision.kind === 'denied') return refused(decision.message);

    await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`cohorts of ${accountId}`}, 0))`;
    const madeWithin = (ms: number) => ({ kind: 'cohort-made', byId: accountId, at: { gt: new Date(+now() - ms) } });
    const twin = await transaction.change.findFirst({
      where: {
        ...madeWithin(doubleClickMs),
        detail: { equals: detail },
        cohort: { memberships: { every: { accountId } } },
      },
    });
    if (twin) return { kind: 'done', id: twin.cohortId! };
    if (!actor.operator && (await transaction.change.count({ where: madeWithin(dayMs) })) >= cohortsPerDayMax)
      return refused(`You can create ${cohortsPerDayMax} cohorts a day. Try again tomorrow, or ask an operator.`);

    const memberships = { create: { accountId, role: 'instructor', joinedAt: now() } } as const;
    const { id } = await insert(transaction, { name: detail.name, joinCode: newJoinCode(), memberships });
    await keepChange(transaction, { kind: 'cohort-made', detail, by: accountId, cohort: id });
    return { kind: 'done', id };
  });

type Cohort = Prisma.CohortGetPayload<object>;

/** Applies `change` to a cohort that the actor manages, while holding a lock on it. */
export async function manage<Value>(
  actor: Actor,
  cohortId: string,
  change: (transaction: Prisma.TransactionClient, cohort: Cohort) => Promise<CohortDone<Value>>,
  lock: 'whole' | 'grades' = 'whole',
): Promise<CohortDone<Value>> {
  const decision = mayManageCohort(actor, await roleIn(cohortId, actor.id));
  if (decision.kind === 'denied') return refused(decision.message);
  return holdCohort(cohortId, lock, async (transaction) => {
    const cohort = await transaction.cohort.findUnique({ where: { id: cohortId } });
    return cohort === null ? refused(missing.cohort) : change(transaction, cohort);
  });
}

/** An unchanged name succeeds and is not logged. */
export const renameCohort = async (actor: Actor, cohortId: string, name: string): Promise<CohortDone> =>
  (await refusalToLead(actor, cohortId)) ??
  manage(actor, cohortId, async (transaction, { name: from }) => {
    if (name === from) return { kind: 'done' };
    await transaction.cohort.update({ where: { id: cohortId }, data: { name } });
    await keepChange(transaction, {
      kind: 'cohort-renamed',
      detail: { from, to: name },
      by: actor.id,
      cohort: cohortId,
    });
    return { kind: 'done' };
  });

/** Replaces the join code. The old code stops working, but learners who joined with it stay. */
export const replaceJoinCode = (actor: Actor, cohortId: string): Promise<CohortDone> =>
  manage(actor, cohortId, async (transaction) => {
    await transaction.cohort.update({ where: { id: cohortId }, data: { joinCode: newJoinCode() } });
    await keepChange(transaction, { kind: 'code-replaced', detail: {}, by: actor.id, cohort: cohortId });
    return { kind: 'done' };
  });

/**
 * Archives or restores a cohort. While it is archived, its codes admit nobody and its instructors see no learners'
 * work, only final grades.
 */
export const archiveCohort = async (actor: Actor, cohortId: string, archived: boolean): Promise<CohortDone> =>
  (await refusalToLead(actor, cohortId)) ??
  manage(actor, cohortId, async (transaction, { archivedAt }) => {
    if ((archivedAt !== null) === archived) return { kind: 'done' };
    if (archived && (await listRunningSittings(asCohort(cohortId, transaction))).length > 0)
      return refused('An exam is still running in this cohort. Archive it once everyone has finished.');
    const at = now();
    if (archived) await keepFinalGrades(transaction, cohortId, at);
    else await dropFinalGrades(transaction, cohortId);
    await transaction.cohort.update({ where: { id: cohortId }, data: { archivedAt: archived ? at : null } });
    const kind = archived ? 'cohort-archived' : 'cohort-restored';
    await keepChange(transaction, { kind, detail: {}, by: actor.id, cohort: cohortId });
    return { kind: 'done' };
  });
