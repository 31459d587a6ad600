/** Reads when many learners were last active, and what they have open. Checks no policy. Moments are in ms since 1970. */
import { ms, readBulk, uuids } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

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
export const readActivity = (ids: readonly string[]): Promise<ActivityRow[]> => readBulk(database(), activityOf(ids));

const activityOf = (ids: readonly string[]): Prisma.Sql => Prisma.sql`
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
