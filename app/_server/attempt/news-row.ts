/**
 * The data behind an attempt's news. Every save triggers a read, so this uses one query instead of the four that
 * Prisma's relations would make.
 */
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { database } from '../database.ts';
import type { AttemptTimes } from '../../../records/attempt/state.ts';

type Row = AttemptTimes & Pick<AttemptNews, 'minutesGranted'> & { accountId: string; kata: string };
type NewestDraft = { revision: number; tab: string; savedAt: Date } | { revision: null };

/** Checks no policy: the caller decides who may see the row. `end` uses Prisma's spelling. */
export async function selectNewsRow(id: string): Promise<(Row & Pick<AttemptNews, 'draft'>) | null> {
  const [row] = await database().$queryRaw<(Row & NewestDraft)[]>`
    select "accountId", kata, "startedAt", "deadlineAt", "endedAt", replace("end"::text, '-', '_') as "end", draft.*,
      (select coalesce(json_agg(json_build_object('minutes', minutes, 'by', name) order by "grantedAt"), '[]')
        from "Grant" join "Account" on "Account".id = "grantedById" where "attemptId" = attempt.id) as "minutesGranted"
    from "Attempt" as attempt
    left join lateral (
      select revision, tab, "savedAt" from "Draft" where "attemptId" = attempt.id order by revision desc limit 1
    ) as draft on true
    where id = ${id}::uuid`;
  if (row === undefined) return null;
  const draft = row.revision === null ? null : { revision: row.revision, tab: row.tab, savedAt: row.savedAt.getTime() };
  return { ...row, draft };
}
