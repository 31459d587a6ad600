/**
 * Reads many learners at once, in five queries regardless of their number. It reads no sources or traces, and only the
 * columns that a cohort's page needs. Every query takes account ids and checks no policy.
 */
import type { AttemptRecord, SubmissionRecord, WritingRecord } from '../../../content/standing/standing-record.ts';
import { rulesIn } from '../../../content/trouble/broken-rules.ts';
import { progressIn } from '../../../content/trouble/progress.ts';
import type { TryInLanguage } from '../../../content/trouble/rule-language.ts';
import { languageSchema } from '../../../contract/languages.ts';
import { database } from '../database.ts';

/** All of one learner's judged submissions for a kata, in one row. */
export interface TriesRow {
  accountId: string;
  kata: string;
  triedAt: Date;
  passedAt: Date | null;
  /**
   * One entry per submission, oldest first, in fields separated by `|`: its language; its broken rules separated by
   * commas, or `!` followed by its outcome; and its `progress` column, if it has one.
   */
  tries: string;
}

/** Reads only one kata if one is named. Omits internal errors, which are not the learner's failures. */
export const readTries = (ids: readonly string[], kata: string | null = null): Promise<TriesRow[]> =>
  database().$queryRaw`
    select "accountId", kata, max("createdAt") as "triedAt",
      max("createdAt") filter (where outcome = 'passed') as "passedAt",
      string_agg(concat_ws('|', language, coalesce(nullif("brokenRules", ''), '!' || outcome), progress), ';' order by "createdAt", id) as tries
    from "Submission"
    where "accountId" = any(${[...ids]}::uuid[]) and outcome <> 'internal-error'
      and (${kata}::text is null or kata = ${kata}::text)
    group by "accountId", kata`;

/** Parses a row's tries, oldest first. */
export const triesOf = ({ tries }: Pick<TriesRow, 'tries'>): TryInLanguage[] => tries.split(';').map(readTry);

/** Thousands of submissions have only a few hundred distinct results, so each is parsed once and shared. */
const triesRead = new Map<string, TryInLanguage>();
const triesReadMax = 10_000;

function readTry(text: string): TryInLanguage {
  const known = triesRead.get(text);
  if (known !== undefined) return known;
  if (triesRead.size >= triesReadMax) triesRead.clear();
  const [name, result = '', column = 'null'] = text.split('|');
  const language = languageSchema.parse(name);
  const progress = progressIn(JSON.parse(column));
  const read: TryInLanguage = result.startsWith('!')
    ? { outcome: result.slice(1) as TryInLanguage['outcome'], rules: [], progress, language }
    : { outcome: 'failed', rules: rulesIn(result), progress, language };
  triesRead.set(text, read);
  return read;
}

type OfAttempt = Pick<AttemptRecord, 'startedAt' | 'deadlineAt' | 'endedAt' | 'end' | 'mode' | 'number' | 'incident'>;

export type PassRow = OfAttempt &
  Pick<SubmissionRecord, 'id' | 'kata' | 'at' | 'language' | 'pastedPercent' | 'part'> & {
    accountId: string;
    attemptId: string;
  };

/**
 * Reads the first pass per language of each attempt that has a clock, because a course may count only some languages.
 * It unpacks only the verdicts that may name a part.
 */
export const readPasses = (ids: readonly string[]): Promise<PassRow[]> =>
  database().$queryRaw`
    select distinct on (s."attemptId", s.language) s."accountId", s."attemptId", s.id, s.kata, s."createdAt" as at, s.language,
      case when a.mode = 'from-memory' then s.verdict->>'part' end as part,
      s."pastedPercent", a."startedAt", a."deadlineAt", a."endedAt", a."end"::text as "end", a.mode::text as mode, a.number, a.incident
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where s."accountId" = any(${[...ids]}::uuid[]) and s.outcome = 'passed' and a.mode <> 'practice'
    order by s."attemptId", s.language, s."createdAt", s.id`;

export type WritingRow = Pick<WritingRecord, 'id' | 'kind' | 'kata' | 'incident' | 'at' | 'words'> & {
  accountId: string;
  complete: boolean;
  /** The latest review's outcome. This field and the next two are null if there is no review. */
  outcome: 'accepted' | 'returned' | null;
  selfAssessed: boolean | null;
  reviewedAt: Date | null;
} & ({ attemptId: null } | ({ attemptId: string } & Omit<OfAttempt, 'incident'>));

/** Reads each submitted writing with its latest review and its attempt, but without its text. */
export const readWritings = (ids: readonly string[]): Promise<WritingRow[]> =>
  database().$queryRaw`
    select w."accountId", w.id, w.kind::text as kind, w.kata, w.incident, w."createdAt" as at, w.words, w.complete,
      r.outcome::text as outcome, r."selfAssessed", r."createdAt" as "reviewedAt",
      w."attemptId", a."startedAt", a."deadlineAt", a."endedAt", a."end"::text as "end", a.mode::text as mode, a.number
    from "Writing" w
    left join "Attempt" a on a.id = w."attemptId"
    left join lateral (
      select outcome, "selfAssessed", "createdAt" from "Review"
      where "writingId" = w.id order by "createdAt" desc, id desc limit 1
    ) r on true
    where w."accountId" = any(${[...ids]}::uuid[])`;

/** A learner's newest attempt at a kata. An open attempt is always the newest. */
export interface NewestRow {
  accountId: string;
  kata: string;
  startedAt: Date;
  deadlineAt: Date | null;
  endedAt: Date | null;
  end: AttemptRecord['end'];
  /** When its draft was saved. Null before the first keystroke. */
  savedAt: Date | null;
}

/** Returns one row per learner and kata that they have attempted. */
export const readNewest = (ids: readonly string[]): Promise<NewestRow[]> =>
  database().$queryRaw`
    select a."accountId", a.kata, a."startedAt", a."deadlineAt", a."endedAt", a."end"::text as "end", d."savedAt"
    from (
      select distinct on ("accountId", kata) * from "Attempt"
      where "accountId" = any(${[...ids]}::uuid[])
      order by "accountId", kata, number desc
    ) a
    left join lateral (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1) d on true`;

/** When each learner last answered in the spotting drill. */
export const readAnswered = (ids: readonly string[]): Promise<{ accountId: string; at: Date }[]> =>
  database().$queryRaw`
    select "accountId", max("answeredAt") as at from "Spotting"
    where "accountId" = any(${[...ids]}::uuid[]) group by "accountId"`;
