/** The rows behind one learner's standing. They come from one statement, so no work ever lacks its attempt. */
import type { Marks } from '#content/prose/rubric.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { attemptColumns } from '#domain/work/access/visibility.ts';
import type { ReviewSummary } from '#domain/work/writing/state.ts';
import { Prisma, type Attempt, type Writing } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { leadColumn, stepsColumn, type Gist } from '#domain/work/submission/gist.ts';
import type { WinRow } from './scores.ts';

export type SubmissionRow = Omit<
  SubmissionItem,
  'kind' | 'attempt' | 'usedMs' | 'unfinished' | 'steps' | 'gainedStep'
> &
  Omit<Gist, 'outcome'> & { attemptId: string };

export type WritingRow = Omit<Writing, 'by' | 'text'> & {
  /** In base64. Null unless it is an explanation, which is one sentence. */
  text: string | null;
  /** The cohort whose own incident it analyses, and which alone reviews it. */
  setBy: string | null;
  sameAs: string | null;
  reviews: (Omit<ReviewSummary, 'at'> & { at: string; marks: Marks | null })[];
};

/** Each list has its oldest row first. */
export interface WorkRows {
  attempts: Attempt[];
  submissions: SubmissionRow[];
  writings: WritingRow[];
  /** Empty unless they were asked for. */
  wins: WinRow[];
}

/** A null `kata` means all of them. */
export async function readWorkRows(
  accountId: string,
  kata: string | null,
  { withWins = false } = {},
): Promise<WorkRows> {
  const [{ attempts, submissions, writings, wins = [] }] = await database().$select<[WorkRows]>`
    select ${asJson(attemptsOf(accountId, kata))} as attempts,
      ${asJson(submissionsOf(accountId, kata))} as submissions,
      ${asJson(writingsOf(accountId, kata))} as writings
      ${withWins ? Prisma.sql`, ${asJson(winsOf(accountId))} as wins` : Prisma.empty}`;
  return {
    attempts: withDates(attempts, ['startedAt', 'deadlineAt', 'endedAt', 'standardDeadlineAt', 'keyShownAt']),
    submissions: withDates(submissions, ['at']),
    writings: withDates(writings, ['createdAt']),
    wins,
  };
}

const asJson = (query: Prisma.Sql): Prisma.Sql => Prisma.sql`to_json(array(select found from (${query}) as found))`;

/** JSON carries dates as text. */
function withDates<Name extends string, Row extends Record<Name, Date | null>>(rows: Row[], names: Name[]): Row[] {
  for (const row of rows as Record<Name, Date | null>[]) for (const name of names) row[name] &&= new Date(row[name]);
  return rows;
}

const attemptsOf = (accountId: string, kata: string | null): Prisma.Sql => Prisma.sql`
  select ${attemptColumns} from "Attempt"
  where "accountId" = ${accountId}::uuid and kata = coalesce(${kata}, kata)
  order by "startedAt", id`;

const winsOf = (accountId: string): Prisma.Sql => Prisma.sql`
  select kata, level, "moveCount" from "Win" where "accountId" = ${accountId}::uuid`;

/** Unpacks each verdict once, for the few fields that we need. */
const submissionsOf = (accountId: string, kata: string | null): Prisma.Sql => Prisma.sql`
  select s."attemptId", s.id, s.kata, s."createdAt" as at, s.language,
    coalesce(v.kind, s.state::text) as outcome, v.part,
    coalesce(split_part(v.error, chr(10), 1), v.message, v.resource) as headline, v.unfinished, v.stages, ${leadColumn},
    ${stepsColumn(Prisma.sql`s."attemptId"`)}, s."gainedStep",
    coalesce(v.suite, '') as suite, coalesce(v."traceHash", '') as "traceHash", coalesce(v.bonus, '{}') as bonus, s."pastedPercent"
  from "Submission" s
  left join lateral jsonb_to_record(s.verdict) as v(
    kind text, part text, violations jsonb, rules jsonb, stages jsonb, unfinished boolean, error text, message text, resource text,
    steps jsonb, suite text, "traceHash" text, bonus text[]) on true
  where s."accountId" = ${accountId}::uuid and s.kata = coalesce(${kata}, s.kata)
  order by s."createdAt", s.id`;

const writingsOf = (accountId: string, kata: string | null): Prisma.Sql => Prisma.sql`
  select id, "accountId", kind::text, kata, incident, "attemptId", words, complete, miss, "createdAt", ${sameAsColumn},
    case when kind = 'explanation' then encode(text, 'base64') end as text,
    case when incident like 'own-%' then (select "cohortId" from "OwnIncident" own where 'own-' || own.id = w.incident) end as "setBy",
    (select coalesce(json_agg(json_build_object('id', r.id, 'outcome', outcome, 'selfAssessed', "selfAssessed",
        'cohortIds', "cohortIds", 'marks', ${earningMarks}, 'reasons', reasons,
        'by', coalesce(name, ${erasedName}), 'at', r."createdAt") order by r."createdAt", r.id), '[]')
      from "Review" r left join "Account" on "Account".id = "reviewerId" where "writingId" = w.id) as reviews
  from "Writing" w
  where "accountId" = ${accountId}::uuid and kata = coalesce(${kata}, kata)
  order by "createdAt", id`;

/** Of the writing `w`. It changes only along with a new attempt, so `readVersions` covers it. */
const sameAsColumn = Prisma.sql`case when w.incident like 'personal-%' then (
  select "sameAs" from "OwnIncident" own where own."accountId" = w."accountId" and 'personal-' || own.id = w.incident) end as "sameAs"`;

/** Of the review `r` of the writing `w`. A sentence's marks earn no points. */
const earningMarks = Prisma.sql`case when w.kind <> 'explanation' then r.marks end`;
