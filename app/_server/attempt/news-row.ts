/**
 * The data behind an attempt's news. Every open editor reads it at each heartbeat, so this uses one query instead of the
 * four that Prisma's relations would make.
 */
import type { HeardCohort } from '../../../contract/announcements.ts';
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { Prisma } from '../../../prisma/generated/client.ts';
import { heardCohorts } from '../announcement/heard-cohorts.ts';
import { hasUnread } from '../conversation/lists.ts';
import { database } from '../database.ts';
import type { AttemptTimes } from '../../../records/attempt/state.ts';

type Row = AttemptTimes &
  Pick<AttemptNews, 'minutesGranted'> & {
    accountId: string;
    kata: string;
    cohorts: HeardCohort[] | null;
    hasUnread: boolean;
  };
export type NewsRow = Row & Pick<AttemptNews, 'draft'>;
type NewestDraft = { revision: number; tab: string; savedAt: Date } | { revision: null };

/** Null unless `condition` holds. Checks no policy: the caller decides who may see the row. `end` uses Prisma's spelling. */
export async function selectNewsRow(id: string, condition: Prisma.Sql = Prisma.sql`true`): Promise<NewsRow | null> {
  const [row] = await database().$queryRaw<(Row & NewestDraft)[]>`
    select "accountId", kata, "startedAt", "deadlineAt", "endedAt", replace("end"::text, '-', '_') as "end", draft.*,
      ${heardCohorts(Prisma.sql`attempt."accountId"`, Prisma.sql`attempt.kata`)} as cohorts,
      ${hasUnread(Prisma.sql`attempt."accountId"`)} as "hasUnread",
      (select coalesce(json_agg(json_build_object('minutes', minutes, 'by', name) order by "grantedAt"), '[]')
        from "Grant" join "Account" on "Account".id = "grantedById" where "attemptId" = attempt.id) as "minutesGranted"
    from "Attempt" as attempt
    left join lateral (
      select revision, tab, "savedAt" from "Draft" where "attemptId" = attempt.id order by revision desc limit 1
    ) as draft on true
    where id = ${id}::uuid and ${condition}`;
  if (row === undefined) return null;
  const draft = row.revision === null ? null : { revision: row.revision, tab: row.tab, savedAt: row.savedAt.getTime() };
  return { ...row, draft };
}
