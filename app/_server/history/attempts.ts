/** A learner's attempts, and the revisions of each attempt's draft. Hides the same work as queries.ts. */
import { findKata } from '#content/catalogue.ts';
import { progressIn } from '#content/trouble/progress.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Actor } from '../session/actor.ts';
import { now } from '#domain/clock.ts';
import { database } from '../database.ts';
import { draftDetail, type DraftDetail } from '../attempt/detail.ts';
import { listHidings, seenAttempts } from '../visibility/hiding.ts';
import { sightOfAttempt } from '../visibility/sight.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { attemptState, inTime, usedMs, type AttemptState } from '#domain/attempt/state.ts';

export type AttemptRow = {
  id: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  number: number;
  startedAt: Date;
  deadlineAt: Date | null;
  limitSeconds: number | null;
  state: AttemptState;
  /** The language last written in; null before the first draft, and for a prose kata. */
  language: Language | null;
  hintsOpened: number;
  submissions: number;
  /** Whether one of them is the last draft, submitted at the deadline. */
  draftHandedIn: boolean;
  /**
   * The argument submitted with the attempt, if the kata has one. An unfinished one was submitted at the deadline and
   * is not reviewed.
   */
  argument: 'complete' | 'unfinished' | null;
  /** The best submission's outcome: a pass, or else the last one judged. Null if there is none. */
  outcome: ShownOutcome | null;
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
interface Summary {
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
  argumentComplete: boolean | null;
}

/** A list continues after this attempt. */
export type AttemptCursor = { startedAt: Date; id: string };

/**
 * Up to `limit` of this actor's attempts, newest first, optionally of one kata and continuing from `before`. Reads no
 * source and no trace.
 */
export async function listAttempts(
  actor: Actor,
  { kata, before, limit }: { kata?: string; before?: AttemptCursor; limit: number },
): Promise<AttemptRow[]> {
  const rows = await database().attempt.findMany({
    where: {
      accountId: actor.id,
      ...(kata !== undefined && { kata }),
      ...seenAttempts(await listHidings(actor)),
      ...(before !== undefined && {
        OR: [{ startedAt: { lt: before.startedAt } }, { startedAt: before.startedAt, id: { lt: before.id } }],
      }),
    },
    orderBy: [{ startedAt: 'desc' }, { id: 'desc' }],
    take: limit,
  });
  const summaries = await summariesOf(rows.map(({ id }) => id));
  const at = now();
  return rows.map(({ mode, contentHash: _contentHash, accountId: _accountId, endedAt, end, ...row }) => {
    const { hintsOpened, language, submissions, byDeadline, argumentComplete, ...outcome } = summaries.get(row.id)!;
    const passed =
      outcome.passed && outcome.passedAt
        ? { submission: outcome.passed, at: outcome.passedAt, part: outcome.part }
        : null;
    return {
      ...row,
      mode: modeOf(mode),
      state: attemptState({ ...row, endedAt, end }, at),
      language: isProse(row.kata) ? null : languageSchema.nullable().parse(language),
      hintsOpened,
      submissions,
      draftHandedIn: byDeadline ?? false,
      argument: argumentComplete === null ? null : argumentComplete ? 'complete' : 'unfinished',
      outcome: passed ? 'passed' : lastOutcome(outcome),
      passed: passed && { ...passed, usedMs: usedMs(row, passed.at), inTime: inTime(row, passed.at) },
    };
  });
}

function lastOutcome({ last, progress: column }: Pick<Summary, 'last' | 'progress'>): ShownOutcome | null {
  const progress = progressIn(column);
  if (!progress?.unfinished) return last;
  return progress.held > 0 ? 'right-so-far' : 'not-started';
}

/** Earlier versions saved analyses with a language, but an analysis has none. */
const isProse = (kata: string): boolean => findKata(kata)?.languages.length === 0;

/**
 * Reads each submission's derived `outcome`, because its verdict would have to be unpacked, traces and all. Only a pass
 * from memory is unpacked, for its part.
 */
async function summariesOf(attempts: string[]): Promise<Map<string, Summary>> {
  if (attempts.length === 0) return new Map();
  // If PostgreSQL saw the array's length, it would plan anew each time, which takes longer than the query.
  const rows = await database().$queryRaw<Summary[]>`
    select attempt.id, submitted.*,
      (select s.verdict->>'part' from "Submission" s join "Attempt" a on a.id = s."attemptId"
        where s.id = submitted.passed and a.mode = 'from-memory') as part,
      (select count(*)::int from "HintUse" where "attemptId" = attempt.id) as "hintsOpened",
      (select language from (
          select language, "savedAt" as at from "Draft" where "attemptId" = attempt.id and language is not null
          union all select language, "createdAt" from "Submission" where "attemptId" = attempt.id
        ) as work order by at desc limit 1) as language,
      (select complete from "Writing" where "attemptId" = attempt.id and kind = 'argument'
        order by "createdAt" desc, id desc limit 1) as "argumentComplete"
    from unnest((select ${attempts}::uuid[])) as attempt (id),
    lateral (
      select count(*)::int as submissions, bool_or(by = 'deadline') as "byDeadline",
        (array_agg(id order by "createdAt", id) filter (where outcome = 'passed'))[1] as passed,
        min("createdAt") filter (where outcome = 'passed') as "passedAt",
        (array_agg(outcome order by "createdAt" desc, id desc) filter (where outcome is not null))[1] as last,
        (array_agg(progress order by "createdAt" desc, id desc) filter (where outcome is not null))[1] as progress
      from "Submission" where "attemptId" = attempt.id) as submitted`;
  return new Map(rows.map((row) => [row.id, row]));
}

export type DraftRow = {
  revision: number;
  tab: string;
  language: Language | null;
  savedAt: Date;
  /** The source's size in UTF-8. */ bytes: number;
};

/** Every kept revision of an attempt's draft, oldest first. Empty if this actor may not see the attempt now. */
export async function listDrafts(actor: Actor, attempt: string): Promise<DraftRow[]> {
  if (!(await isSeen(actor, attempt))) return [];
  const rows = await database().$queryRaw<(Omit<DraftRow, 'language'> & { language: string | null })[]>`
    select revision, tab, language, "savedAt", octet_length(source) as bytes
    from "Draft" where "attemptId" = ${attempt}::uuid order by revision`;
  return rows.map((row) => ({ ...row, language: languageSchema.nullable().parse(row.language) }));
}

/** One revision; null if it does not exist or this actor may not see it now. */
export async function selectOptionalDraft(
  actor: Actor,
  attempt: string,
  revision: number,
): Promise<DraftDetail | null> {
  if (!Number.isSafeInteger(revision) || revision < 1 || revision > 2 ** 31 - 1) return null;
  const sight = await sightOfAttempt(actor, attempt);
  if (sight.kind !== 'shown') return null;
  const row = await database().draft.findUnique({ where: { attemptId_revision: { attemptId: attempt, revision } } });
  return row && draftDetail(isProse(sight.kata) ? { ...row, language: null } : row);
}

const isSeen = async (actor: Actor, id: string): Promise<boolean> => (await sightOfAttempt(actor, id)).kind === 'shown';
