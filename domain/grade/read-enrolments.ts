/** Reads what cohorts hold about their learners. Checks no policy. */
import type { Adjustment, Enrolment } from '#content/course/enrolment.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { ms, uuids, type Reading } from '../bulk-sql.ts';
import { momentOf } from '../cohort/moment-of.ts';

const { sql, empty } = Prisma;

/** An empty list is null. */
export interface EnrolmentRow extends Pick<Enrolment, 'joinedMs' | 'leftMs'> {
  extraPercent: number;
  extraMinutes: number;
  granted: Enrolment['granted'] | null;
  adjustments: (Omit<Adjustment, 'dueMs'> & { due: string | null })[] | null;
  excused: readonly string[] | null;
}

/**
 * Of the memberships `m`, all of which belong to this cohort or account. These are subqueries, because with a join and
 * outdated statistics, PostgreSQL groups a whole table again for each learner.
 */
export function enrolmentColumns(of: { cohortId: string } | { accountId: string }): Prisma.Sql {
  const accounts =
    'accountId' in of
      ? sql`${of.accountId}::uuid`
      : sql`any(array(select "accountId" from "Membership" where "cohortId" = ${of.cohortId}::uuid))`;
  return sql`${ms('m."joinedAt"')} as "joinedMs", ${ms('m."leftAt"')} as "leftMs", m."extraPercent", m."extraMinutes",
    (select array_agg(kata) from "Excuse" where "cohortId" = m."cohortId" and "accountId" = m."accountId") as excused,
    (select json_agg(json_build_object('id', id, 'kata', kata, 'points', points, 'due', due, 'reason', reason,
        'fraction', fraction, 'atMs', ${ms('"createdAt"')}) order by "createdAt", id)
      filter (where "cohortId" = m."cohortId") from "Adjustment" where "accountId" = m."accountId") as adjustments,
    (${grantsByAccount(accounts)}) -> m."accountId"::text as granted`;
}

/** One object for all learners, because few of their attempts have a grant. */
const grantsByAccount = (accounts: Prisma.Sql): Prisma.Sql => sql`
  select jsonb_object_agg("accountId", granted) from (
    select a."accountId", jsonb_agg(jsonb_build_object('kata', kata, 'startedMs', ${ms('"startedAt"')},
      'minutes', minutes, 'atMs', ${ms('"grantedAt"')}, 'cohortIds', (
        select array_agg("cohortId") from "Membership" taught join "Account" granter on granter.id = taught."accountId"
        where granter.id = "grantedById" and role = 'instructor' and not operator))) as granted
    from "Grant" join "Attempt" a on a.id = "attemptId" where a."accountId" = ${accounts} group by 1
  ) as accounts`;

/** Converting a date is slow, and a whole section may have the same personal one. */
export function enrolmentsOf(cohortId: string, zone: string, rows: readonly EnrolmentRow[]): Enrolment[] {
  const dues = new Set(rows.flatMap(({ adjustments }) => adjustments ?? []).map(({ due }) => due));
  const duesMs = new Map([...dues].map((due) => [due, due === null ? null : momentOf(due, zone, 'due')]));
  return rows.map((row) => ({
    cohortId,
    joinedMs: row.joinedMs,
    leftMs: row.leftMs,
    extra: { percent: row.extraPercent, minutes: row.extraMinutes },
    granted: row.granted ?? [],
    adjustments: row.adjustments?.map(({ due, ...rest }) => ({ ...rest, dueMs: duesMs.get(due) ?? null })) ?? [],
    excused: row.excused ?? [],
  }));
}

/**
 * By account id, for the learners who have grades: members who share their work, and former members whose grades stay.
 * `among` narrows them to some accounts.
 */
export async function readEnrolments(
  reading: Reading,
  { id, zone }: { id: string; zone: string },
  among?: readonly string[],
): Promise<Map<string, Enrolment>> {
  const [{ text }] = await reading.$queryRaw<[{ text: string | null }]>`
    select json_agg(found)::text as text from (
      select m."accountId", ${enrolmentColumns({ cohortId: id })} from "Membership" m
      where m."cohortId" = ${id}::uuid and m.role = 'learner' and m."sharesSince" is not null
        and (m."leftAt" is null or m."gradesStaySince" is not null)
        ${among ? sql`and m."accountId" = any(${uuids(among)})` : empty}) as found`;
  const rows = JSON.parse(text ?? '[]') as (EnrolmentRow & { accountId: string })[];
  return new Map(enrolmentsOf(id, zone, rows).map((enrolment, index) => [rows[index]!.accountId, enrolment]));
}
