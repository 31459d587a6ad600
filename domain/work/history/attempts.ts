/** A learner's history: their attempts and writings, newest first, without those that are hidden now. */
import { z } from 'zod';
import { progressIn, stagesHeld } from '#content/trouble/progress.ts';
import { tryIn, type TryColumns } from '#content/trouble/stored-try.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { StepsPassed } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { inTime } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import { closingHidings, maySeeOldWork, unhidden, type Hiding } from '../access/hiding.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { attemptColumns } from '../access/visibility.ts';
import { attemptSummary, type AttemptSummary } from '../attempt/detail.ts';
import { listOwnAttempts } from '../attempt/own-attempts.ts';
import { isProse } from '../draft/read-drafts.ts';
import { listWritings, type WritingRow } from '../writing/versions.ts';

const { sql, empty } = Prisma;

export type AttemptRow = AttemptSummary & {
  examKind?: ExamKind;
  /** The language last written in; null before the first draft, and for a prose kata. */
  language: Language | null;
  hintsOpened: number;
  submissions: number;
  /** Whether one of them is the last draft, submitted at the deadline. */
  draftSubmitted: boolean;
  /**
   * The argument submitted with the attempt, if the kata has one. An unfinished one was submitted at the deadline and
   * is not reviewed.
   */
  argument: 'complete' | 'unfinished' | null;
  /** The best submission's outcome: a pass, or else the last one judged. Null if there is none. */
  outcome: ShownOutcome | null;
  /** "2 of 5", if none passed and some of the last one's stages hold. A lesson has `steps` instead. */
  stagesHeld?: string;
  /** In practice without a pass: those of the last verdict that counted steps. */
  steps?: StepsPassed;
  /** The first pass, if any. `usedMs` counts from the attempt's start. */
  passed: {
    submission: string;
    at: Date;
    usedMs: number;
    inTime: boolean;
    part: string | null;
  } | null;
};

/** What an attempt's hints, drafts, submissions and argument add up to. */
interface Totals {
  id: string;
  hintsOpened: number;
  language: string | null;
  submissions: number;
  byDeadline: boolean | null;
  passed: string | null;
  passedAt: Date | null;
  part: string | null;
  last: Verdict['kind'] | null;
  /** The `progress` column of the last submission that was judged. */
  progress: unknown;
  /** The last submission that has steps. */
  lesson: TryColumns | null;
  argumentComplete: boolean | null;
}

/** A list continues after this attempt. */
export type AttemptCursor = { startedAt: Date; id: string };

/** Up to `limit` of the viewer's attempts, newest first, optionally of one kata. Reads no source and no trace. */
export async function listAttempts(
  viewer: Viewer,
  { kata, before, limit }: { kata?: string; before?: AttemptCursor; limit: number },
): Promise<AttemptRow[]> {
  const rows = await viewer.select<Attempt[]>`
    select ${attemptColumns} from "Attempt"
    where "accountId" = ${viewer.id}::uuid and ${unhidden(await listHidings(viewer), sql`kata`, sql`id`)}
      ${kata === undefined ? empty : sql`and kata = ${kata}`}
      ${before ? sql`and ("startedAt", id) < (${before.startedAt}::timestamptz, ${before.id}::uuid)` : empty}
    order by "startedAt" desc, id desc limit ${limit}`;
  return withTotals(viewer, rows);
}

/** As `listAttempts`, from the rows that a kata's page has read anyway. A reopened exam comes first. */
export async function listKataAttempts(viewer: Viewer, kata: string, limit: number): Promise<AttemptRow[]> {
  const rows = await listOwnAttempts(viewer, kata);
  const hidings = await listHidings(viewer);
  const seen = rows.filter(({ id }) => maySeeOldWork(hidings, { kata, attempt: id }).kind !== 'denied');
  return withTotals(viewer, seen.slice(0, limit));
}

async function withTotals(viewer: Viewer, rows: readonly Attempt[]): Promise<AttemptRow[]> {
  const totals = await readTotals(viewer, rows);
  const at = now();
  return rows.map((row) => {
    const { hintsOpened, language, submissions, byDeadline, argumentComplete, ...outcome } = totals.get(row.id)!;
    const passed =
      outcome.passed && outcome.passedAt
        ? { submission: outcome.passed, at: outcome.passedAt, part: outcome.part }
        : null;
    const steps = outcome.lesson && !passed ? tryIn(outcome.lesson).steps : undefined;
    return {
      ...attemptSummary(row, at),
      examKind: examKindOf(row),
      language: isProse(row.kata) ? null : languageSchema.nullable().parse(language),
      hintsOpened,
      submissions,
      draftSubmitted: byDeadline ?? false,
      argument: argumentComplete === null ? null : argumentComplete ? 'complete' : 'unfinished',
      outcome: passed ? 'passed' : lastOutcome(outcome),
      steps,
      stagesHeld: passed || steps ? undefined : (stagesHeld(progressIn(outcome.progress)) ?? undefined),
      passed: passed && { ...passed, usedMs: usedMs(row, passed.at), inTime: inTime(row, passed.at) },
    };
  });
}

function lastOutcome({ last, progress: column }: Pick<Totals, 'last' | 'progress'>): ShownOutcome | null {
  const progress = progressIn(column);
  if (!progress?.unfinished) return last;
  return progress.held > 0 ? 'right-so-far' : 'not-started';
}

/**
 * Reads each submission's derived `outcome`, because its verdict would have to be unpacked, traces and all. Only a pass
 * from memory is unpacked, for its part.
 */
async function readTotals(viewer: Viewer, attempts: readonly Attempt[]): Promise<Map<string, Totals>> {
  if (attempts.length === 0) return new Map();
  const rows = await viewer.select<Totals[]>`
    select attempt.id, submitted.*,
      (select s.verdict->>'part' from "Submission" s join "Attempt" a on a.id = s."attemptId"
        where s.id = submitted.passed and a.mode = 'from-memory') as part,
      (select to_jsonb(stepped) from (
          select "brokenRules", progress, outline, "judgedPart", steps from "Submission"
          where "attemptId" = attempt.id and "stepsHash" is not null order by "createdAt" desc, id desc limit 1
        ) as stepped) as lesson,
      (select count(*)::int from "HintUse" where "attemptId" = attempt.id) as "hintsOpened",
      (select language from (
          select language, "savedAt" as at from "Draft" where "attemptId" = attempt.id and language is not null
          union all select language, "createdAt" from "Submission" where "attemptId" = attempt.id
        ) as work order by at desc limit 1) as language,
      (select complete from "Writing" where "attemptId" = attempt.id and kind = 'argument'
        order by "createdAt" desc, id desc limit 1) as "argumentComplete"
    from unnest(${attempts.map(({ id }) => id)}::uuid[]) as attempt (id),
    lateral (
      select count(*)::int as submissions, bool_or(by = 'deadline') as "byDeadline",
        (array_agg(id order by "createdAt", id) filter (where outcome = 'passed'))[1] as passed,
        min("createdAt") filter (where outcome = 'passed') as "passedAt",
        (array_agg(outcome order by "createdAt" desc, id desc) filter (where outcome is not null))[1] as last,
        (array_agg(progress order by "createdAt" desc, id desc) filter (where outcome is not null))[1] as progress
      from "Submission" where "attemptId" = attempt.id) as submitted`;
  return new Map(rows.map((row) => [row.id, row]));
}

export type ComparableAttempt = {
  id: string;
  mode: Mode;
  number: number;
  startedAt: Date;
  /** The newest ones, newest first. */
  drafts: { revision: number; savedAt: Date }[];
  submissions: { id: string; createdAt: Date }[];
};

/** A longer list would be hard to search. A URL can still name older work. */
const attemptsMax = 20;
const worksMax = 40;

/**
 * What an attempt's work can be compared with: the other attempts of the same kata and, if it has incidents, the same
 * incident. Newest first, without empty attempts.
 */
export async function listComparable(viewer: Viewer, attempt: Seen<Attempt>): Promise<ComparableAttempt[]> {
  const { id, accountId, kata, incident } = attempt;
  // The dates in the two lists arrive as text.
  const rows = await viewer.select<ComparableAttempt[]>`
    select id, mode::text as mode, number, "startedAt", coalesce(drafts, '[]') as drafts, coalesce(submissions, '[]') as submissions
    from "Attempt" as other,
      lateral (select json_agg(one order by revision desc) as drafts from (
        select revision, "savedAt" from "Draft" where "attemptId" = other.id
        order by revision desc limit ${worksMax}) as one) as saved,
      lateral (select json_agg(one order by "createdAt" desc) as submissions from (
        select id, "createdAt" from "Submission" where "attemptId" = other.id
        order by "createdAt" desc limit ${worksMax}) as one) as submitted
    where "accountId" = ${accountId}::uuid and kata = ${kata} and incident is not distinct from ${incident}::text
      and id <> ${id}::uuid and coalesce(drafts, submissions) is not null
      and ${seesWork(viewer, { attempt: sql`other.id`, owner: accountId })} and ${unhidden(await listHidings(viewer), sql`kata`, sql`id`)}
    order by number desc limit ${attemptsMax}`;
  return rows.map((row) => ({
    ...row,
    drafts: row.drafts.map(({ revision, savedAt }) => ({ revision, savedAt: new Date(savedAt) })),
    submissions: row.submissions.map(({ id, createdAt }) => ({ id, createdAt: new Date(createdAt) })),
  }));
}

export type WritingEntry = {
  kind: 'writing';
  at: Date;
  writing: WritingRow;
  /** The writer must assess it, because no instructor will review it. */
  toAssess: boolean;
};

/** An analysis has no entry of its own: its attempt carries the newest version. */
export type HistoryEntry =
  | { kind: 'attempt'; at: Date; attempt: AttemptRow; analysis: WritingEntry | null }
  | WritingEntry;

export type HistoryPage = {
  entries: HistoryEntry[];
  /** Where the next page begins; null on the last one. */
  next: string | null;
  /** Why some work is missing. */
  hidden: Hiding[];
};

/** Attempts per page. Writings are interleaved with them. */
const pageAttempts = 40;

/** Parses a link's cursor, `<ms since 1970>.<id>`, and rejects anything else. */
const cursorSchema = z
  .string()
  .regex(/^\d{1,15}\.[0-9a-f-]{36}$/)
  .transform((text): AttemptCursor => {
    const [ms, id] = text.split('.') as [string, string];
    return { startedAt: new Date(Number(ms)), id };
  })
  .refine(({ id }) => isUuid(id));

const cursorText = ({ startedAt, id }: AttemptCursor): string => `${startedAt.getTime()}.${id}`;

/**
 * Each page continues from a cursor, so new entries cause neither repeats nor gaps. `after` is the previous page's
 * `next`; any other value gives the first page. `attempts` limits the page's size.
 */
export async function listHistory(
  viewer: Viewer,
  { kata, after, attempts = pageAttempts }: { kata?: string; after?: string; attempts?: number },
): Promise<HistoryPage> {
  const before = cursorSchema.safeParse(after).data;
  const [found, writings, hidings] = await Promise.all([
    listAttempts(viewer, { kata, before, limit: attempts + 1 }),
    listWritings(viewer, { kata }),
    listHidings(viewer),
  ]);
  const shown = found.slice(0, attempts);
  const last = found.length > attempts ? shown.at(-1)! : null;
  const entries = [
    ...shown.map((attempt) => attemptEntry(attempt, writings)),
    ...writings
      .filter(({ kind, createdAt }) => kind !== 'analysis' && isWithin(createdAt, before, last))
      .map(writingEntry),
  ];
  return {
    entries: entries.sort((one, other) => other.at.getTime() - one.at.getTime()),
    next: last && cursorText(last),
    hidden: closingHidings(hidings).filter((hiding) => kata === undefined || hiding.kata === kata),
  };
}

/** `writings` are newest first. */
function attemptEntry(attempt: AttemptRow, writings: readonly WritingRow[]): HistoryEntry {
  const newest = writings.find(({ kind, attemptId }) => kind === 'analysis' && attemptId === attempt.id);
  const analysis = newest ? writingEntry(newest) : null;
  return { kind: 'attempt', at: attempt.startedAt, attempt, analysis };
}

function writingEntry(writing: WritingRow): WritingEntry {
  const toAssess = writing.state.kind === 'waiting' && !writing.hasReviewer;
  return { kind: 'writing', at: writing.createdAt, writing, toAssess };
}

/**
 * Each moment belongs to exactly one page: at or after its last attempt, and before the previous page's last attempt.
 */
const isWithin = (at: Date, before: AttemptCursor | undefined, last: AttemptCursor | null): boolean =>
  (before === undefined || at < before.startedAt) && (last === null || at >= last.startedAt);
