/**
 * The work that stays with a cohort after a learner has left, if they agreed to that: what they submitted for its set
 * katas while they were a member. An attempt's page is no part of it, because it shows drafts and later work.
 *
 * A sitting always stays, drafts and all: the learner agreed to that by starting it.
 */
import { rowsOf } from '#content/course/course.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { isStaff } from '#domain/kata/policy.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { roleIn } from './roles.ts';
import { isOfCohort, managedBy, selectWorkOwner, type WorkOwner } from './sharing.ts';

export interface Kept {
  /** The slugs of the katas that the cohort sets today. */
  katas: string[];
  joinedAt: Date;
  leftAt: Date;
}

/** A submission or a text. */
export interface Submitted {
  accountId: string;
  kata: string;
  createdAt: Date;
  /** Without it, the work does not count as part of a sitting. */
  attemptId?: string | null;
}

export const isKept = (kept: Kept, work: Omit<Submitted, 'accountId'>): boolean =>
  kept.katas.includes(work.kata) && isOfCohort(kept, work);

/** `isKept` as a condition on a row. */
const whereKept = ({ katas, joinedAt, leftAt }: Kept): Prisma.Sql =>
  Prisma.sql`(kata = any(${katas}::text[]) and "createdAt" >= ${joinedAt} and "createdAt" < ${leftAt})`;

/** What the actor's open cohorts keep of a learner who has left them. The one that they left last comes first. */
export async function listKept(actor: Actor, accountId: string): Promise<(Kept & { owner: WorkOwner })[]> {
  if (actor.id === accountId) return [];
  const rows = await database().membership.findMany({
    where: {
      accountId,
      role: 'learner',
      leftAt: { not: null },
      gradesStaySince: { not: null },
      cohort: managedBy(actor),
    },
    orderBy: { leftAt: 'desc' },
    include: { account: { select: { name: true } }, cohort: { include: { assignments: true } } },
  });
  return rows.map(({ joinedAt, leftAt, account, cohort }) => ({
    katas: rowsOf(cohort).flatMap(({ kata, isSet }) => (isSet ? kata : [])),
    joinedAt,
    leftAt: leftAt!,
    owner: { id: accountId, name: account.name, cohort: { id: cohort.id, name: cohort.name }, left: true },
  }));
}

/** Matches the sittings of the exams that the actor manages. */
export const satFor = (actor: Actor): Prisma.AttemptWhereInput => ({
  sitting: { not: null },
  examCohort: managedBy(actor),
});

type OwnedAttempt = { id: string; accountId: string };

/** Work on a cohort's own kata tells what it asks, so the learner's other cohorts learn only that it exists. */
export async function readsWorkOn({ id, operator }: Actor, kata: string): Promise<boolean> {
  if (!isOwnKata(kata)) return true;
  const row = await database().ownKata.findUnique({ where: { slug: kata }, select: { cohortId: true } });
  return row !== null && isStaff({ operator, role: await roleIn(row.cohortId, id) });
}

async function selectSitter(actor: Actor, { id, accountId }: OwnedAttempt): Promise<WorkOwner | null> {
  if (actor.id === accountId) return null;
  const row = await database().attempt.findFirst({
    where: { id, ...satFor(actor) },
    select: { assignment: true, account: { select: { name: true } }, examCohort: { select: { id: true, name: true } } },
  });
  return row && { id: accountId, name: row.account.name, cohort: row.examCohort!, left: false, exam: row.assignment! };
}

/** Returns null unless the attempt's owner shares their work with the actor, or it is a sitting of the actor's exam. */
export async function selectAttemptOwner(
  actor: Actor,
  attempt: OwnedAttempt & { kata: string },
): Promise<WorkOwner | null> {
  if (actor.id === attempt.accountId || !(await readsWorkOn(actor, attempt.kata))) return null;
  return (await selectWorkOwner(actor, attempt.accountId)) ?? selectSitter(actor, attempt);
}

/** Matches the learner's submissions that stay with the actor's cohorts. Null if those keep nothing. */
export async function whereStaying(actor: Actor, accountId: string): Promise<Prisma.Sql | null> {
  const [kept, sittings] = await Promise.all([
    listKept(actor, accountId),
    database().attempt.findMany({ where: { accountId, ...satFor(actor) }, select: { id: true } }),
  ]);
  const conditions = [...kept.map(whereKept), ...sittings.map(({ id }) => Prisma.sql`"attemptId" = ${id}::uuid`)];
  return conditions.length === 0 ? null : Prisma.join(conditions, ' or ', '(', ')');
}

/** Returns null unless the work's author shares it with the actor, or it has stayed with one of the actor's cohorts. */
export async function selectSubmitter(actor: Actor, work: Submitted): Promise<WorkOwner | null> {
  if (actor.id === work.accountId || !(await readsWorkOn(actor, work.kata))) return null;
  const member = await selectWorkOwner(actor, work.accountId);
  if (member !== null) return member;
  const sitter = work.attemptId ? await selectSitter(actor, { id: work.attemptId, accountId: work.accountId }) : null;
  return sitter ?? (await listKept(actor, work.accountId)).find((kept) => isKept(kept, work))?.owner ?? null;
}

export const seesSubmitted = async (actor: Actor, work: Submitted): Promise<boolean> =>
  (await selectSubmitter(actor, work)) !== null;
