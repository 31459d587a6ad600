/** All of one learner's work, with what pages say about it, but without any source or trace. */
import type { Course } from '#content/course/course.ts';
import { forCohort, type Stay } from '#content/standing/cohort-count.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { ms } from '#domain/bulk-sql.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { isUuid } from '#domain/uuid.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import { Prisma, type Attempt, type Win } from '#prisma/generated/client.ts';
import { isTextShared, seesSubmission } from '../access/content.ts';
import { maySeeOldWork, type Hiding } from '../access/hiding.ts';
import { isKataKnownTo } from '../access/private-work.ts';
import { hidingColumn, listHidings, type HidingRow } from '../access/read-hidings.ts';
import type { CohortReader, Unrestricted, Viewer } from '../access/reader.ts';
import { belongsToCohort } from '../access/reviewers.ts';
import { isManagedBy, sharesGrades, sharesWork } from '../access/sharing.ts';
import { leadColumn, stepsColumn } from '../submission/gist.ts';
import { rulesForUntitled } from '../submission/list.ts';
import { satKatas } from '../exam/sittings.ts';
import {
  attemptItem,
  attemptItemColumns,
  stageColumns,
  submissionItem,
  submissionItemColumns,
  verdictDetails,
  writingItem,
  writingItemColumns,
  type AttemptItemRow,
  type SubmissionItemRow,
  type VerdictRow,
  type WritingItemRow,
} from './items.ts';

const { sql } = Prisma;

export interface LearnerWork {
  /** Every attempt, oldest first, including those with nothing submitted. */
  attempts: readonly AttemptItem[];
  /** The submitted work, oldest first. */
  work: readonly WorkItem[];
}

export type WinRow = Pick<Win, 'kata' | 'level' | 'moveCount'>;

/** In one statement, with their wins in Break it. Hidden work still counts, but lacks its headline and its sentence. */
export async function readOwnWork(viewer: Viewer, kata?: string): Promise<LearnerWork & { wins: WinRow[] }> {
  const wins = sql`select kata, level, "moveCount" from "Win" where "accountId" = ${viewer.id}::uuid`;
  const [row] = await viewer.select<[WorkRows & HidingRow & { wins: WinRow[] }]>`
    select ${workColumns(viewer.id, kata)}, ${asJson(wins)} as wins, ${hidingColumn(viewer)}`;
  return { ...(await learnerWork(row, await listHidings(viewer, row))), wins: row.wins };
}

export interface ExamAttempt extends AttemptItem {
  examKind?: ExamKind;
  /** The exam's title, for a sitting of this cohort's. It stays with the cohort, even without consent. */
  sittingOf?: string;
}

/** Each list is oldest first. */
export interface SharedWork {
  /** Of a member who does not share their work, only the open ones. Of a former member, none. */
  attempts: readonly ExamAttempt[];
  sittings: readonly ExamAttempt[];
  /** With the reviews that the cohort counts. */
  work: readonly WorkItem[];
  /** All that counts towards their standing, even if it is hidden. Empty unless they share their work. */
  counted: readonly WorkItem[];
  /** When they began each attempt at another cohort's own kata, which is all that this one learns of those. */
  elsewhere: readonly Date[];
}

interface Membership extends Stay {
  shares: boolean;
  /** Whether their grades stay after they leave, and with those the work behind them. */
  stays: boolean;
  /** Instructors review a member's texts, whatever else the member shares. */
  showsTexts: boolean;
  /** The cohort's own katas that the viewer may know. */
  ownKatas: string[];
  exams: { id: string; title: string | null }[];
  /** The ids of the submissions and texts whose content the cohort does not see. */
  unseen: string[];
}

/** What a cohort sees of a learner. It is empty unless the viewer manages the cohort or is that learner. */
export async function readSharedWork(
  viewer: Viewer,
  cohort: CohortReader,
  { assignments }: Course,
  accountId: string,
): Promise<SharedWork> {
  const isOwn = viewer.id === accountId;
  const set = sql`"Assignment" where "cohortId" = m."cohortId"`;
  const membership = sql`
    select "cohortId", ${ms('"joinedAt"')} as "joinedMs", ${ms('"leftAt"')} as "leftMs", ${sharesWork} as shares,
      ${sharesGrades} as stays, ${isOwn} or ${sharesWork} or ${isManagedBy({ ...viewer, operator: false })} as "showsTexts",
      array(select kata from (select kata from ${set} union ${satKatas(sql`m."cohortId"`)} and "accountId" = m."accountId") as asked
        where ${isOwn} or ${isKataKnownTo(viewer, sql`kata`)}) as "ownKatas",
      ${asJson(sql`select id, title from ${set}`)} as exams,
      to_json(array(select id from "Submission" s where s."accountId" = m."accountId" and not ${seesSubmission(cohort)}
        union all select id from "Writing" w
        where w."accountId" = m."accountId" and not ${belongsToCohort} and not ${isTextShared(cohort)})) as unseen
    from "Membership" m where "cohortId" = ${cohort.id}::uuid and "accountId" = ${accountId}::uuid and role = 'learner'
      and (${isOwn} or ${isManagedBy(viewer)})`;
  const [[row], hidings] = await Promise.all([
    cohort.select<(WorkRows & Membership)[]>`select m.*, ${workColumns(accountId)} from (${membership}) as m`,
    listHidings(viewer),
  ]);
  if (row === undefined) return { attempts: [], sittings: [], work: [], counted: [], elsewhere: [] };
  const { shares, stays, showsTexts, ownKatas, exams, joinedMs, leftMs } = row;
  const unseen = new Set(row.unseen);
  const all = await learnerWork(row, hidings, unseen);
  const isHere = ({ kata }: { kata: string }): boolean => !isOwnKata(kata) || ownKatas.includes(kata);
  const attempts = all.attempts
    .map((attempt, index): ExamAttempt => {
      const stored = row.attempts[index]!;
      const title = exams.find(({ id }) => id === stored.assignment)?.title ?? publicKatas.titleOf(attempt.kata);
      const isSitting = stored.examCohortId === cohort.id && stored.sitting !== null;
      return { ...attempt, examKind: examKindOf(stored), sittingOf: isSitting ? title : undefined };
    })
    .filter((attempt) => isHere(attempt) && !isHidden(hidings, attempt.kata, attempt.id));
  // A sitting's submissions are listed only with consent, as its marking shows them anyway. A text's state needs none.
  const isListed = ({ id, kind, kata, at }: WorkItem): boolean => {
    if (kind === 'submission' && unseen.has(id)) return false;
    if (leftMs === null) return shares || (showsTexts && kind !== 'submission');
    return stays && at.getTime() >= joinedMs && assignments.some((one) => one.kata === kata);
  };
  const counted = forCohort(all.work.filter(isHere), row);
  return {
    attempts: attempts.filter(({ end }) => shares || (leftMs === null && end === null)),
    sittings: attempts.filter(({ sittingOf }) => sittingOf),
    work: counted.filter((item) => isListed(item) && !isHidden(hidings, item.kata, item.attempt?.id)),
    counted: shares ? counted : [],
    elsewhere: all.attempts.flatMap((attempt) => (shares && !isHere(attempt) ? attempt.startedAt : [])),
  };
}

/**
 * The assignment of a learner's latest exam in a cohort that the viewer manages, or else null. A former learner whose
 * grades do not stay has no page there, but their exams do. The ids may be any strings.
 */
export async function selectLastExam(viewer: Viewer, cohortId: string, accountId: string): Promise<string | null> {
  if (!isUuid(cohortId) || !isUuid(accountId)) return null;
  const [last] = await viewer.select<{ assignment: string }[]>`
    select assignment from "Attempt", lateral (select "examCohortId" as "cohortId") as m
    where "accountId" = ${accountId}::uuid and "examCohortId" = ${cohortId}::uuid and sitting is not null
      and ${isManagedBy(viewer)} order by "startedAt" desc limit 1`;
  return last?.assignment ?? null;
}

/** The SHA-256 of each text as hex, by its id. A hash proves a text without revealing it. */
export type TextHashes = ReadonlyMap<string, string>;

/** What a learner's record states, and what it is checked against. */
export async function readRecordedWork(
  reader: Unrestricted,
  accountId: string,
): Promise<{ work: readonly WorkItem[]; hashes: TextHashes }> {
  const [row] = await reader.select<[WorkRows & { hashes: Record<string, string> | null }]>`
    select ${workColumns(accountId)}, (select json_object_agg(id, encode(sha256(text), 'hex'))
      from "Writing" where "accountId" = ${accountId}::uuid) as hashes`;
  return { work: (await learnerWork(row, [])).work, hashes: new Map(Object.entries(row.hashes ?? {})) };
}

/** Counts a learner's reviewers. It waits for their erasure, or holds it off, so that a record keeps no erased name. */
export const lockReviewers = (transaction: Prisma.TransactionClient, accountId: string): Promise<number> =>
  transaction.$executeRaw`
    select from "Account" where id in (
      select "reviewerId" from "Review" join "Writing" w on w.id = "writingId" where w."accountId" = ${accountId}::uuid)
    for key share`;

/** Each list has its oldest row first. They come from one statement, so no work ever lacks its attempt. */
interface WorkRows {
  attempts: (AttemptItemRow & Pick<Attempt, 'examCohortId' | 'assignment' | 'sitting'>)[];
  submissions: (SubmissionItemRow & VerdictRow & { attemptId: string; kata: string })[];
  /** Only an explanation has its `text`, in base64. */
  writings: (WritingItemRow & { attemptId: string | null; text: string | null })[];
}

const asJson = (query: Prisma.Sql): Prisma.Sql => sql`to_json(array(select found from (${query}) as found))`;

/** It unpacks each verdict once, for the few fields that pages need. */
function workColumns(accountId: string, kata: string | null = null): Prisma.Sql {
  const isTheirs = sql`"accountId" = ${accountId}::uuid and kata = coalesce(${kata}, kata)`;
  const attempts = sql`
    select kata, incident, "examCohortId", assignment, sitting, ${attemptItemColumns}
    from "Attempt" a where ${isTheirs} order by "startedAt", id`;
  const submissions = sql`
    select "attemptId", kata, ${submissionItemColumns}, ${stageColumns}, s."gainedStep",
      coalesce(split_part(v.error, chr(10), 1), v.message, v.resource) as error, v.unfinished, v.stages, ${leadColumn},
      ${stepsColumn(sql`s."attemptId"`)}, v.suite, v."traceHash", v.bonus
    from "Submission" s left join lateral jsonb_to_record(s.verdict) as v(
      violations jsonb, rules jsonb, stages jsonb, unfinished boolean, error text, message text, resource text,
      steps jsonb, suite text, "traceHash" text, bonus text[]) on true
    where ${isTheirs} order by s."createdAt", s.id`;
  const reviewerName = sql`coalesce((select name from "Account" where id = "reviewerId"), ${erasedName})`;
  const writings = sql`
    select "attemptId", ${writingItemColumns(reviewerName)}, miss,
      case when kind = 'explanation' then encode(text, 'base64') end as text,
      array(select c.id from "Membership" m join "Cohort" c on c.id = m."cohortId" and c."closedAt" is null
        where ${belongsToCohort}) as "reviewedIn"
    from "Writing" w where ${isTheirs} order by "createdAt", id`;
  return sql`${asJson(attempts)} as attempts, ${asJson(submissions)} as submissions, ${asJson(writings)} as writings`;
}

const isHidden = (hidings: readonly Hiding[], kata: string, attempt: string | null = null): boolean =>
  maySeeOldWork(hidings, { kata, attempt }).kind === 'denied';

async function learnerWork(rows: WorkRows, hidings: readonly Hiding[], unseen?: Set<string>): Promise<LearnerWork> {
  const attempts = rows.attempts.map(attemptItem);
  const byId = new Map<string | null, AttemptItem>(attempts.map((attempt) => [attempt.id, attempt]));
  const rules = await rulesForUntitled(rows.submissions);
  const submissions = rows.submissions.map((row) => ({
    ...submissionItem(row, byId.get(row.attemptId)!),
    ...verdictDetails(row, rules[row.kata]),
    ...((unseen?.has(row.id) || isHidden(hidings, row.kata, row.attemptId)) && { headline: null }),
  }));
  const writings = rows.writings.map((row) => ({
    ...writingItem(row, byId.get(row.attemptId) ?? null),
    sentence: row.text === null || unseen?.has(row.id) || isHidden(hidings, row.kata) ? null : decodeSentence(row.text),
  }));
  return { attempts, work: [...submissions, ...writings].sort((a, b) => a.at.getTime() - b.at.getTime()) };
}

function decodeSentence(base64: string): string | null {
  const text = decodeWriting('explanation', Buffer.from(base64, 'base64'));
  return text.kind === 'explanation' ? text.sentence : null;
}
