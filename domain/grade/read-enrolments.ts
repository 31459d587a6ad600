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

export const enrolmentColumns = sql`${ms('m."joinedAt"')} as "joinedMs", ${ms('m."leftAt"')} as "leftMs",
  m."extraPercent", m."extraMinutes", granted, adjustments, excused`;

/**
 * The memberships `m`, with the tables behind `enrolmentColumns`. Few learners have an excuse or a grant, but all may
 * be adjusted at once. Adjustments are therefore found by account: for a cohort that is newer than its statistics,
 * PostgreSQL would group all of them again for each learner.
 */
export const enrolmentTables = sql`"Membership" m
  left join (
    select "cohortId", "accountId", array_agg(kata) as excused from "Excuse" group by 1, 2
  ) as excuses using ("cohortId", "accountId")
  left join lateral (
    select json_agg(json_build_object('id', id, 'kata', kata, 'points', points, 'due', due, 'reason', reason,
        'earned', earned, 'atMs', ${ms('"createdAt"')}) order by "createdAt", id)
      filter (where "cohortId" = m."cohortId") as adjustments
    from "Adjustment" where "accountId" = m."accountId"
  ) as adjusted on true
  left join (
    select "accountId", json_agg(json_build_object('kata', kata, 'minutes', minutes, 'atMs', ${ms('at')})) as granted
    from (
      select "accountId", a.id, kata, sum(minutes) as minutes, max("grantedAt") as at
      from "Grant" join "Attempt" a on a.id = "attemptId" group by 1, 2
    ) as attempts group by 1
  ) as grants using ("accountId")`;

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
      select m."accountId", ${enrolmentColumns} from ${enrolmentTables}
      where m."cohortId" = ${id}::uuid and m.role = 'learner' and m."sharesSince" is not null
        and (m."leftAt" is null or m."gradesStaySince" is not null)
        ${among ? sql`and m."accountId" = any(${uuids(among)})` : empty}) as found`;
  const rows = JSON.parse(text ?? '[]') as (EnrolmentRow & { accountId: string })[];
  return new Map(enrolmentsOf(id, zone, rows).map((enrolment, index) => [rows[index]!.accountId, enrolment]));
}
