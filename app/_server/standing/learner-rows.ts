/**
 * Reads many learners at once, in one query per kind of row. It reads no sources or traces, and only the columns that a
 * cohort's page needs. No query checks a policy. Moments are in ms since 1970.
 */
import type { AttemptItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { ms, uuids } from '#domain/bulk-sql.ts';
import { database } from '../database.ts';
import { rowsByLearner } from './rows-by-learner.ts';

export type AttemptColumns = Pick<AttemptItem, 'kata' | 'end' | 'mode' | 'number' | 'incident'> & {
  attemptId: string;
  startedMs: number;
  deadlineMs: number | null;
  endedMs: number | null;
};

const attemptColumns = Prisma.sql`a.id as "attemptId", a."end"::text, a.mode::text, a.number,
  ${ms('a."startedAt"')} as "startedMs", ${ms('a."deadlineAt"')} as "deadlineMs", ${ms('a."endedAt"')} as "endedMs"`;

export type PassRow = AttemptColumns &
  Pick<SubmissionItem, 'id' | 'language' | 'pastedPercent' | 'part'> & { accountId: string; atMs: number };

/**
 * Reads the first pass per language of each attempt that has a clock, because a course may count only some languages.
 */
export const readPasses = rowsByLearner<PassRow>(
  (ids) => Prisma.sql`
    select distinct on (a.id, s.language) a."accountId", s.id, s.kata, ${ms('s."createdAt"')} as "atMs", s.language,
      s."judgedPart" as part, s."pastedPercent", a.incident, ${attemptColumns}
    from "Submission" s join "Attempt" a on a.id = s."attemptId"
    where a."accountId" = any(${ids}) and s.outcome = 'passed' and a.mode <> 'practice'
    order by a.id, s.language, s."createdAt", s.id`,
);

export type WritingRow = Pick<WritingItem, 'id' | 'kind' | 'kata' | 'incident' | 'words'> & {
  accountId: string;
  atMs: number;
  complete: boolean;
  /** The latest review's outcome. This field and the next two are null if there is no review. */
  outcome: 'accepted' | 'returned' | null;
  selfAssessed: boolean | null;
  reviewedMs: number | null;
} & ({ attemptId: null } | AttemptColumns);

/** Reads each submitted writing with its latest review and its attempt, but without its text. */
export const readWritings = rowsByLearner<WritingRow>(
  (ids) => Prisma.sql`
    select distinct on (w.id) w."accountId", w.id, w.kind::text, w.kata, w.incident, ${ms('w."createdAt"')} as "atMs",
      w.words, w.complete, r.outcome::text, r."selfAssessed", ${ms('r."createdAt"')} as "reviewedMs", ${attemptColumns}
    from "Writing" w
    left join "Attempt" a on a.id = w."attemptId"
    left join "Review" r on r."writingId" = w.id
    where w."accountId" = any(${ids})
    order by w.id, r."createdAt" desc, r.id desc`,
);

/** An attempt that has not ended. */
export interface UnendedRow {
  kata: string;
  startedMs: number;
  deadlineMs: number | null;
  /** When its draft was saved. Null before the first keystroke. */
  savedMs: number | null;
}

export interface ActivityRow {
  accountId: string;
  /** When they last started an attempt, saved a draft, answered a story or set a best win. Null if they never did. */
  activeMs: number | null;
  unended: UnendedRow[] | null;
}

/**
 * Returns one row per learner. It looks up only the drafts that can be newer than the start of their latest attempt: an
 * attempt that has ended takes no more drafts, unless it expired.
 */
export const readActivity = (ids: readonly string[]): Promise<ActivityRow[]> =>
  database().$queryRaw`
    with latest as (
      select "accountId", max("startedAt") as at from "Attempt" where "accountId" = any(${uuids(ids)}) group by 1
    ), drafted as (
      select "accountId", max(greatest(latest.at, "savedAt")) as at,
        json_agg(json_build_object('kata', kata, 'startedMs', ${ms('"startedAt"')}, 'deadlineMs', ${ms('"deadlineAt"')},
          'savedMs', ${ms('"savedAt"')}) order by kata) filter (where "endedAt" is null) as unended
      from latest join "Attempt" a using ("accountId")
      left join lateral (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1) d on true
      where "endedAt" is null or "end" = 'expired' or greatest("startedAt", "endedAt") >= latest.at
      group by 1
    )
    select learner.id as "accountId", unended,
      ${ms(`greatest(at, (select max("answeredAt") from "Spotting" where "accountId" = learner.id),
        (select max("wonAt") from "Win" where "accountId" = learner.id))`)} as "activeMs"
    from unnest(${uuids(ids)}) as learner (id) left join drafted on "accountId" = learner.id`;
