/** What a cohort holds about a learner beside their work: dates, extra time, adjustments, sittings and regraded results. */
import type { Adjustment, Enrolment, OtherWindow } from '#content/course/enrolment.ts';
import { momentOf } from '#contract/teaching/moment-of.ts';
import { isAmong, ms, readBulk } from '#domain/bulk-sql.ts';
import {
  datesOf,
  learnersWindows,
  sectionsWindows,
  windowPrecedence,
  type StoredWindow,
} from '#domain/course/other-windows.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader, Viewer } from './reader.ts';
import { sharesGrades } from './sharing.ts';

const { sql } = Prisma;

/** An empty list is null. */
export interface EnrolmentRow extends Pick<Enrolment, 'joinedMs' | 'leftMs'> {
  extraPercent: number;
  extraMinutes: number;
  granted: Enrolment['granted'] | null;
  adjustments: (Omit<Adjustment, 'dueMs'> & { due: string | null })[] | null;
  excused: readonly string[] | null;
  windows: readonly StoredWindow[] | null;
  sittings: Enrolment['sittings'] | null;
  regraded: Enrolment['regraded'] | null;
}

/**
 * An `EnrolmentRow` for the reader's memberships `m`. Each list comes from an object that PostgreSQL
 * builds once. With a join and outdated statistics, it would group a whole table again for each learner.
 */
export function enrolmentColumns({ kind, id }: Viewer | CohortReader, among?: readonly string[]): Prisma.Sql {
  const scope =
    kind === 'viewer'
      ? sql`"accountId" = ${id}::uuid`
      : sql`"cohortId" = ${id}::uuid and ${isAmong('"accountId"', among)}`;
  const key = kind === 'viewer' ? sql`"cohortId"` : sql`"accountId"`;
  const listIn = (table: Prisma.Sql, items: Prisma.Sql): Prisma.Sql => sql`(
    select jsonb_object_agg(key, list)
    from (select ${key} as key, jsonb_agg(${items}) as list from ${table} where ${scope} group by 1) as lists
  ) -> m.${key}::text`;
  return sql`${ms('m."joinedAt"')} as "joinedMs", ${ms('m."leftAt"')} as "leftMs", m."extraPercent", m."extraMinutes",
    ${listIn(sql`"Excuse"`, sql`kata`)} as excused, ${listIn(sql`"Adjustment"`, adjustmentItems)} as adjustments,
    ${listIn(learnersWindows, windowItems)} as windows, ${listIn(sittings, sittingItems)} as sittings,
    ${listIn(regraded, regradedItems)} as regraded,
    (${grantsByAccount(sql`select "accountId" from "Membership" where ${scope}`)}) -> m."accountId"::text as granted`;
}

const adjustmentItems = sql`jsonb_build_object('id', id, 'assignment', kata, 'points', points, 'outOf', "outOf",
  'exempt', exempt, 'due', due, 'reason', reason, 'fraction', fraction, 'atMs', ${ms('"createdAt"')}) order by "createdAt", id`;

const windowItems = sql`jsonb_build_object('assignment', assignment, 'opens', opens, 'due', due, 'closes', closes,
  'sitting', sitting, 'otherKata', "otherKata", 'isPersonal', rank < 2, 'isOneOfSeveral', rank = 3,
  'extendsUsual', "extendsUsual", 'extendsSection', "extendsSection") order by ${windowPrecedence}`;

const sittings = sql`(select "examCohortId" as "cohortId", * from "Attempt" where sitting is not null) as sittings`;

const sittingItems = sql`jsonb_build_object('assignment', assignment, 'number', sitting, 'attempt', id, 'kata', kata,
  'startedMs', ${ms('"startedAt"')}, 'deadlineMs', ${ms('"deadlineAt"')}, 'endedMs', ${ms('"endedAt"')},
  'onlyStarter', case when sitting > 1 then (select bool_and("isStarter") from "Submission" where "attemptId" = sittings.id) end
  ) order by sitting`;

const regraded = sql`(select * from "RegradeResult" where effect <> 'same') as regraded`;

const regradedItems = sql`jsonb_build_object('assignment', assignment, 'submission', "submissionId", 'outcome', outcome,
  'kata', (select kata from "Submission" where id = "submissionId"), 'held', held, 'effect', effect, 'version', version,
  'ruleTitle', case when effect = 'lowers' then "ruleTitle" end) order by assignment, "submissionId"`;

const grantsByAccount = (accounts: Prisma.Sql): Prisma.Sql => sql`
  select jsonb_object_agg("accountId", granted) from (
    select a."accountId", jsonb_agg(jsonb_build_object('kata', kata, 'startedMs', ${ms('"startedAt"')},
      'minutes', minutes, 'atMs', ${ms('"grantedAt"')}, 'cohortIds', (
        select array_agg("cohortId") from "Membership" taught join "Account" granter on granter.id = taught."accountId"
        where granter.id = "grantedById" and role = 'instructor' and not operator))) as granted
    from "Grant" join "Attempt" a on a.id = "attemptId" where a."accountId" in (${accounts}) group by 1
  ) as accounts`;

/** Converting a date is slow, and a whole section may have the same personal one. */
export function parseEnrolments(cohortId: string, zone: string, rows: readonly EnrolmentRow[]): Enrolment[] {
  const dues = new Set(rows.flatMap(({ adjustments }) => adjustments ?? []).map(({ due }) => due));
  const duesMs = new Map([...dues].map((due) => [due, due === null ? null : momentOf(due, zone, 'due')]));
  const windows = new Map<string, OtherWindow>();
  const dated = (stored: StoredWindow): OtherWindow => {
    const key = JSON.stringify(stored);
    if (!windows.has(key)) windows.set(key, { ...stored, ...datesOf(stored, zone) });
    return windows.get(key)!;
  };
  return rows.map((row) => ({
    cohortId,
    joinedMs: row.joinedMs,
    leftMs: row.leftMs,
    extra: { percent: row.extraPercent, minutes: row.extraMinutes },
    granted: row.granted ?? [],
    adjustments: row.adjustments?.map(({ due, ...rest }) => ({ ...rest, dueMs: duesMs.get(due) ?? null })) ?? [],
    excused: row.excused ?? [],
    windows: row.windows?.map(dated) ?? [],
    sittings: row.sittings ?? [],
    regraded: row.regraded ?? undefined,
  }));
}

/**
 * Keeps the memberships `m` of the learners who have grades: members who share their work, former members whose grades
 * stay, and anybody who has started one of its exams. `among` narrows them to some accounts.
 */
export const hasGrades = (cohort: CohortReader, among?: readonly string[]): Prisma.Sql => sql`
  m."cohortId" = ${cohort.id}::uuid and m.role = 'learner' and ${isAmong('m."accountId"', among)}
  and (${sharesGrades} or exists (${examinedIn(cohort)} and "accountId" = m."accountId"))`;

/** By account id, for the learners who have grades. */
export async function readEnrolments(
  cohort: CohortReader,
  zone: string,
  among?: readonly string[],
): Promise<Map<string, Enrolment>> {
  const { database, id } = cohort;
  const rows = await readBulk<EnrolmentRow & { accountId: string; shares: boolean }>(
    database,
    sql`select m."accountId", ${sharesGrades} as shares, ${enrolmentColumns(cohort, among)} from "Membership" m
      where ${hasGrades(cohort, among)}`,
  );
  return new Map(
    parseEnrolments(id, zone, rows).map((enrolment, index) => {
      const { accountId, shares } = rows[index]!;
      return [accountId, shares ? enrolment : { ...enrolment, examsOnly: true }];
    }),
  );
}

/** What would hold for somebody who joined now, by their cell in the roster's column of sections. */
export async function readSectionEnrolments(
  { database, id }: CohortReader,
  zone: string,
  cells: readonly (string | null)[],
): Promise<Map<string | null, Enrolment>> {
  const entry = sql`select ${id}::uuid as "cohortId", null as "accountId", listed as cell`;
  const rows = await database.$queryRaw<{ cell: string | null; windows: StoredWindow[] | null }[]>`
    select listed as cell, (select jsonb_agg(${windowItems}) from (${sectionsWindows(entry)}) as windows) as windows
    from json_array_elements_text(${JSON.stringify([...new Set(cells)])}::json) as listed`;
  const nothing = { granted: null, adjustments: null, excused: null, sittings: null, regraded: null };
  const blank = { ...nothing, joinedMs: 0, leftMs: null, extraPercent: 0, extraMinutes: 0 };
  return new Map(rows.map(({ cell, windows }) => [cell, parseEnrolments(id, zone, [{ ...blank, windows }])[0]!]));
}

/** The ids of the accounts that have started one of the cohort's present exams. */
export const examinedIn = ({ id: cohortId }: CohortReader, among?: readonly string[]): Prisma.Sql => sql`
  select "accountId" from ${sittings} join "Assignment" exam on (exam."cohortId", exam.id) = (sittings."cohortId", assignment)
  where exam."cohortId" = ${cohortId}::uuid and "isSet" and "examMinutes" is not null and ${isAmong('"accountId"', among)}`;
