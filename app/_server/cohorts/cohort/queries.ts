/** Cohort queries for pages. */
import { cache } from 'react';
import type { IdStretch } from '#contract/api/paging.ts';
import { isAmong, ms, readBulk } from '#domain/bulk-sql.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { isUuid } from '#domain/uuid.ts';
import { examinedIn } from '#domain/work/access/enrolments.ts';
import { sharesGrades } from '#domain/work/access/sharing.ts';
import { Prisma, type Cohort } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayLeadCohort, mayManageCohort, type Role, type StaffPlace } from './policy.ts';

export type CohortRow = {
  id: string;
  name: string;
  role: Role;
  /** Whether the actor is an instructor here who may change neither the course nor the staff. */
  assistant: boolean;
  learners: number;
  archived: boolean;
  /** The zone's IANA name. */
  timeZone: string;
  /** Null for a learner. */
  joinCode: string | null;
  /** The name of its platform, if it has one, and whether that is its only way in. */
  platform: { name: string; isOnlyWayIn: boolean } | null;
};

export type CohortDetail = CohortRow & Members & { leads: boolean };

export type Members = {
  members: Member[];
  /** The learners who left or were dismissed, and whose grades or exams stay. */
  former: Member[];
};

export type Member = {
  /** The account's id. */
  id: string;
  name: string;
  email: string;
  role: 'learner' | 'instructor';
  assistant: boolean;
  joinedAt: Date;
  /** Their account was removed: they cannot sign in until an operator restores it. */
  removed: boolean;
  /** Whether this learner has agreed to let the cohort's managers see their work. */
  shares: boolean;
  /** Whether they have also agreed that their grades and graded work stay with the cohort. */
  gradesStay: boolean;
  /** Whether they have started one of its exams, which stays whatever else they agreed to. */
  examined: boolean;
};

export const hasGrades = ({ removed, shares, examined }: Member): boolean => !removed && (shares || examined);

type MemberRow = Omit<Member, 'joinedAt'> & { joinedMs: number; hasLeft: boolean };

const present = { leftAt: null };

const listedFor = (actor: Actor): Prisma.CohortWhereInput =>
  actor.operator ? {} : { memberships: { some: { ...present, accountId: actor.id } } };

type Listed = Omit<CohortRow, 'learners' | 'joinCode' | 'platform'>;

const rowOf = ({ id, name, archivedAt, timeZone, memberships }: Cohort & { memberships: StaffPlace[] }): Listed => ({
  id,
  name,
  role: memberships[0]?.role ?? null,
  assistant: memberships[0]?.assistant ?? false,
  archived: archivedAt !== null,
  timeZone: storedZone(timeZone),
});

/**
 * Lists the actor's cohorts, or all cohorts for an operator: open ones first, then by name. `id` restricts the list to
 * one.
 */
export async function listCohorts(actor: Actor, id?: string): Promise<CohortRow[]> {
  const cohorts = await database().cohort.findMany({
    where: { id, ...listedFor(actor) },
    include: {
      memberships: { where: { ...present, accountId: actor.id }, select: { role: true, assistant: true } },
      platformCourses: { select: { platform: { select: { name: true } } }, orderBy: { id: 'asc' } },
      _count: { select: { memberships: { where: { ...present, role: 'learner', account: { removedAt: null } } } } },
    },
    orderBy: [{ archivedAt: { sort: 'asc', nulls: 'first' } }, { name: 'asc' }, { id: 'asc' }],
  });
  return cohorts.map((cohort) => {
    const name = cohort.platformCourses[0]?.platform.name;
    const platform = name === undefined ? null : { name, isOnlyWayIn: !cohort.keepsWaysIn };
    const row = rowOf(cohort);
    const manages = mayManageCohort(actor, row.role).kind === 'allowed';
    return { ...row, learners: cohort._count.memberships, joinCode: manages ? cohort.joinCode : null, platform };
  });
}

/** A page of the same list. It leaves out the learners, because Prisma would count those of every cohort. */
export async function pageCohorts(actor: Actor, { after, take }: IdStretch): Promise<Listed[]> {
  const cohorts = await database().cohort.findMany({
    where: { id: { gt: after }, ...listedFor(actor) },
    include: { memberships: { where: { ...present, accountId: actor.id }, select: { role: true, assistant: true } } },
    orderBy: { id: 'asc' },
    take,
  });
  return cohorts.map(rowOf);
}

/** Returns a cohort with all its members, or null unless the actor manages it. Read once per page. */
export const selectOptionalCohort = cache(async (actor: Actor, id: string): Promise<CohortDetail | null> => {
  if (!isUuid(id)) return null;
  const [cohort] = await listCohorts(actor, id);
  if (cohort === undefined || mayManageCohort(actor, cohort.role).kind === 'denied') return null;
  return { ...cohort, leads: mayLeadCohort(actor, cohort).kind === 'allowed', ...(await readMembers(id)) };
});

/** `among` narrows them to some accounts. Checks no policy. */
export async function readMembers(id: string, among?: readonly string[]): Promise<Members> {
  const query = Prisma.sql`
    select a.id, a.name, a.email, m.role::text, m.assistant, ${ms('m."joinedAt"')} as "joinedMs",
      a."removedAt" is not null as removed, m.role = 'learner' and ${sharesGrades} as shares, examined,
      m.role = 'learner' and m."gradesStaySince" is not null as "gradesStay", m."leftAt" is not null as "hasLeft"
    from "Membership" m join "Account" a on a.id = m."accountId"
    cross join lateral (select m.role = 'learner' and m."accountId" in (${examinedIn(asCohort(id), among)}) as examined) as exams
    where m."cohortId" = ${id}::uuid and ${isAmong('m."accountId"', among)} and ${isAmong('a.id', among)}
      and (m."leftAt" is null or m.role = 'learner' and m."gradesStaySince" is not null or examined)
    order by m.role desc, m."joinedAt", a.id`;
  const detail: Members = { members: [], former: [] };
  for (const { joinedMs, hasLeft, ...row } of await readBulk<MemberRow>(database(), query)) {
    const member = { ...row, joinedAt: new Date(joinedMs) };
    (hasLeft ? detail.former : detail.members).push(member);
  }
  return detail;
}

export const byName = new Intl.Collator('en-GB', { sensitivity: 'base', numeric: true });
