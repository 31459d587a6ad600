/**
 * Who reviews a text: the instructors of the open cohorts that it belongs to, even without its writer's consent. An
 * operator reviews only the cohorts that they instruct.
 */
import { ms } from '#domain/bulk-sql.ts';
import { Prisma, type Membership, type Writing } from '#prisma/generated/client.ts';
import type { Viewer } from './reader.ts';
import { isManagedBy, sharesWork } from './sharing.ts';

const { sql } = Prisma;

type Stay = Pick<Membership, 'joinedAt' | 'leftAt'>;

/**
 * Whether the writer is a member now, or was when they submitted the text. Otherwise a learner could leave, read the key
 * to a waiting text, and rejoin with an answer based on it.
 */
export const isOfCohort = ({ joinedAt, leftAt }: Stay, { createdAt }: Pick<Writing, 'createdAt'>): boolean =>
  leftAt === null || (joinedAt <= createdAt && createdAt < leftAt);

/**
 * Whether a text `w` belongs to the cohort of a membership `m`: `isOfCohort`, for a learner. An analysis retells its
 * incident, so one of an own incident belongs only to the cohort that set it.
 */
export const belongsToCohort = sql`(m."accountId" = w."accountId" and m.role = 'learner'
  and (m."leftAt" is null or (m."joinedAt" <= w."createdAt" and w."createdAt" < m."leftAt"))
  and (w.incident is null or w.incident not like 'own-%'
    or exists (select from "OwnIncident" own where own."cohortId" = m."cohortId" and 'own-' || own.id = w.incident)))`;

/** An open cohort that a text belongs to. */
export interface ReviewingCohort {
  id: string;
  name: string;
  /** When the writer joined. */
  joinedMs: number;
  left: boolean;
  /** The viewer instructs it. */
  taught: boolean;
}

/** The `ReviewingCohort`s of a text `w`, by name. */
export const reviewingCohorts = ({ id }: Viewer): Prisma.Sql => sql`to_json(array(
  select json_build_object('id', c.id, 'name', c.name, 'joinedMs', ${ms('m."joinedAt"')}, 'left', m."leftAt" is not null,
    'taught', ${isManagedBy({ id, operator: false })})
  from "Membership" m join "Cohort" c on c.id = m."cohortId" and c."closedAt" is null
  where ${belongsToCohort} order by c.name, c.id))`;

/** The memberships `m` of the open cohorts `c` that the viewer instructs. */
export const taughtMemberships = ({ id }: Viewer): Prisma.Sql => sql`"Membership" m
  join "Cohort" c on c.id = m."cohortId" and c."closedAt" is null
  join "Membership" i on i."cohortId" = c.id and i."accountId" = ${id}::uuid and i.role = 'instructor' and i."leftAt" is null`;

/** Whether the viewer reviews an analysis of the "OwnIncident" `personal`, or teaches a learner who shares an attempt at it. */
export const reviewsPersonalIncident = (viewer: Viewer): Prisma.Sql => sql`exists (
  select from ${taughtMemberships(viewer)}
  join "Attempt" a on a."accountId" = m."accountId" and a.incident = 'personal-' || personal.id
  left join "Writing" w on w."attemptId" = a.id
  where m."accountId" = personal."accountId" and (${sharesWork} or ${belongsToCohort}))`;
