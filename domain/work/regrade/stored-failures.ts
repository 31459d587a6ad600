/** The submissions that an older suite failed, or that got an internal error, and what today's suite makes of them. */
import { graceMs, type Mode } from '#contract/attempt/attempt.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { withoutMistakes } from '#contract/verdict/named-mistakes.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Unrestricted } from '../access/reader.ts';
import { regradeGain, type Result } from './gain.ts';
import { resultIn } from './waiting.ts';

/**
 * What a pass would change. It may count towards the standard (timed and in time), merely be kept (practice or
 * overtime), or move an attempt's pass earlier.
 */
export type Worth = 'counts' | 'is-kept' | 'is-earlier';

export interface StoredFailure {
  id: string;
  name: string;
  email: string;
  kata: string;
  /** Set if its attempt asks for only this part of the kata today. */
  part: string | null;
  /** When it was submitted. */
  at: Date;
  /** The stored verdict's kind. */
  outcome: string;
  /** That verdict's broken rules, worst first, or its error. */
  said: string;
  worth: Worth;
}

/** The suite that judges a kata today, in attempts from memory or in the others. */
export interface TodaysSuite {
  kata: string;
  /** A suite's hash also covers the language's driver and runtime. */
  language: Language;
  fromMemory: boolean;
  part: string | null;
  suite: string;
}

/** Which submissions are asked for. */
export interface Scope {
  suites: readonly TodaysSuite[];
  /** Only submissions from this moment on. */
  since: Date | null;
}

export const hasSubmissions = async ({ database }: Unrestricted, kata: string, language: Language): Promise<boolean> =>
  (await database.submission.findFirst({ where: { kata, language }, select: { id: true } })) !== null;

const stagesDiscarded = Prisma.sql`(not r."stagesCompared" and r.pass is null and r.outcome in ('failed', 'crashed'))`;

/** The failures that today's suite has not judged. Those whose pass would count come first, oldest first. */
export const listLeft = (regrade: Unrestricted, scope: Scope): Promise<StoredFailure[]> =>
  read(
    regrade,
    scope,
    Prisma.sql`(s.outcome = 'internal-error' or s.verdict->>'suite' is distinct from today.suite)
      and (r.suite is distinct from today.suite or ${stagesDiscarded})`,
    Prisma.sql`array_position(array['counts', 'is-kept', 'is-earlier'], worth), at, id`,
  );

/** Those with a verdict of today's suite that waits to be applied, learner by learner. */
export const listRejudged = (regrade: Unrestricted, scope: Scope): Promise<StoredFailure[]> =>
  read(regrade, scope, Prisma.sql`r.suite = today.suite and r.pass is not null`, Prisma.sql`name, email, at, id`);

/** Only an attempt's first pass counts, so adding an earlier pass of a part would take a whole pass away. */
const wholePassInTime = Prisma.sql`
  select from "Submission" other
  where other."attemptId" = s."attemptId" and other.outcome = 'passed' and other.verdict->>'part' is null
    and other."createdAt" <= attempt."deadlineAt" + ${graceMs} * interval '1 ms'`;

function read(
  { database }: Unrestricted,
  { suites, since }: Scope,
  which: Prisma.Sql,
  order: Prisma.Sql,
): Promise<StoredFailure[]> {
  return database.$queryRaw<StoredFailure[]>`
    select * from (
      select s.id, account.name, account.email, s.kata, today.part, s."createdAt" as at, s.outcome,
        coalesce(nullif(replace(s."brokenRules", ',', ', '), ''), s.verdict->>'error', s.verdict->>'message', s.verdict->>'resource', '') as said,
        case
          when exists (select from "Submission" other where other."attemptId" = s."attemptId" and other.outcome = 'passed') then 'is-earlier'
          when attempt.mode = 'practice' or s."createdAt" > attempt."deadlineAt" + ${graceMs} * interval '1 ms' then 'is-kept'
          else 'counts'
        end as worth
      from "Submission" s
      join "Account" account on account.id = s."accountId"
      join "Attempt" attempt on attempt.id = s."attemptId"
      join jsonb_to_recordset(${JSON.stringify(suites)}::jsonb)
        as today (kata text, language text, "fromMemory" boolean, part text, suite text)
        on today.kata = s.kata and today.language = s.language and today."fromMemory" = (attempt.mode = 'from-memory')
      left join "Regrade" r on r."submissionId" = s.id
      where s.outcome in ('failed', 'crashed', 'rejected', 'exhausted', 'internal-error')
        and (${since}::timestamptz is null or s."createdAt" >= ${since}) and ${which}
        and (today.part is null or not exists (${wholePassInTime}))
    ) as failure
    order by ${order}`;
}

interface Rejudging {
  judge: { grade(request: GradeRequest): Promise<Verdict> };
  /** The `suite` of the verdict's row in `Regrade`, by which a later run knows what is left. Null keeps no row. */
  mark(verdict: Verdict): string | null;
}

/**
 * Judges a stored failure again, and keeps the result beside it. The submission's own verdict stays. Undefined if, since
 * the submission was listed, its account has been erased or a worker has taken it.
 */
export async function judgeOnceMore(
  { database }: Unrestricted,
  { id, kata, part }: Pick<StoredFailure, 'id' | 'kata' | 'part'>,
  { judge, mark }: Rejudging,
): Promise<Verdict | undefined> {
  const [row] = await database.$queryRaw<
    { language: string; source: Uint8Array; stored: Result; mode: Mode; hintsOff: boolean }[]
  >`
    select language, source, ${resultIn('verdict')} as stored, a.mode::text, a."hintsOff"
    from "Submission" s join "Attempt" a on a.id = s."attemptId" where s.id = ${id}::uuid and state = 'done'`;
  if (row === undefined) return undefined;
  const language = languageSchema.parse(row.language);
  const verdict = await judge.grade({ kata, part: part ?? undefined, language, source: decodeText(row.source) });
  const suite = mark(verdict);
  if (suite === null) return verdict;
  const pass = regradeGain({ kata, mode: row.mode }, row.stored, verdict)
    ? (withoutMistakes(verdict, () => !row.hintsOff) as Prisma.InputJsonObject)
    : Prisma.DbNull;
  const sharesCompared = verdict.kind !== 'internal-error';
  const data = { suite, at: new Date(), outcome: verdict.kind, stagesCompared: true, sharesCompared, pass };
  await database.regrade.upsert({ where: { submissionId: id }, create: { submissionId: id, ...data }, update: data });
  return verdict;
}
