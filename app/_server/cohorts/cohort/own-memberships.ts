/** The cohorts that a user is in. A page asks several questions about them, which one statement answers. */
import { cache } from 'react';
import { courseColumns, type CourseRow } from '#domain/grade/read-course.ts';
import { enrolmentColumns, type EnrolmentRow } from '#domain/grade/read-enrolments.ts';
import { Prisma, type CohortRole } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface StoredNotice {
  notice: string | null;
  noticeAt: Date | null;
}

export interface OwnMembership extends CourseRow, EnrolmentRow, StoredNotice {
  /** The cohort's id. */
  id: string;
  name: string;
  archived: boolean;
  role: CohortRole;
  /** Whether its learners need a pass for solutions and levels. */
  closedUntilPass: boolean;
  /** Whether the user has accepted or declined today's terms. */
  answeredSharing: boolean;
  shares: boolean;
  extraById: string | null;
}

const membershipsOf = (accountId: string): Prisma.Sql => Prisma.sql`
  select c.id, c.name, c."closedAt" is not null as archived, m.role::text, c."closedUntilPass",
    (m."gradesStaySince" is not null or m."gradesDeclinedAt" is not null) as "answeredSharing",
    m."sharesSince" is not null as shares,
    m."extraById", c.notice, c."noticeAt", ${courseColumns}, ${enrolmentColumns({ accountId })}
  from "Membership" m join "Cohort" c on c.id = m."cohortId"
  where m."accountId" = ${accountId}::uuid and m."leftAt" is null
  order by c.name, c.id`;

/** In the order of the cohorts' names, and without those that the user has left. */
export const readMemberships = (
  reading: Pick<Prisma.TransactionClient, '$queryRaw'>,
  accountId: string,
): Promise<OwnMembership[]> => reading.$queryRaw(membershipsOf(accountId));

/** Read once per page. */
export const listOwnMemberships: (accountId: string) => Promise<readonly OwnMembership[]> = cache(
  (accountId) => database().$select<OwnMembership[]>`${membershipsOf(accountId)}`,
);

export const learnsIn = ({ role, archived }: BriefMembership): boolean => role === 'learner' && !archived;

/** The open cohorts in which the user is a learner. */
export const listOwnCohorts = async (accountId: string): Promise<OwnMembership[]> =>
  (await listOwnMemberships(accountId)).filter(learnsIn);

export type BriefMembership = Pick<OwnMembership, 'id' | 'role' | 'archived'>;

/**
 * The ids of the open cohorts that someone instructs, or none if they also learn in an open cohort. Such a person has
 * dates to meet and points to earn, so the site treats them as a learner first.
 */
export function onlyTeaches(places: readonly BriefMembership[]): string[] {
  const open = places.filter(({ archived }) => !archived);
  return open.every(({ role }) => role === 'instructor') ? open.map(({ id }) => id) : [];
}
