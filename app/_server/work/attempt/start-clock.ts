/**
 * Starts an attempt's clock when the site first delivers its task, so that a slow page costs the learner no time. Until
 * then, the attempt has the times of its Start, and so ends even if no page ever follows.
 */
import { pagesChannel } from '#contract/job/queue.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { AttemptDetail } from './detail.ts';

type Times = Pick<AttemptDetail, 'startedAt' | 'deadlineAt'>;

/**
 * Returns the learner's own attempt with its final times. A page calls this after its other queries. Any work in the
 * attempt shows that the learner had the task already, and leaves the clock as it is.
 */
export async function startClock(attempt: AttemptDetail): Promise<AttemptDetail> {
  if (!attempt.awaitsTask) return attempt;
  const { id } = attempt;
  const at = now();
  const [times] = await database().$select<Times[]>`
    with waiting as (
      select "startedAt" as pressed, "leewayMs" * interval '1 ms' as leeway, case
        when "leewayMs" is null or "endedAt" is not null or ${at}::timestamptz not between "startedAt" and "deadlineAt"
          or exists (select from "Draft" where "attemptId" = own.id)
          or exists (select from "SpareDraft" where "attemptId" = own.id)
          or exists (select from "Submission" where "attemptId" = own.id)
          or exists (select from "HintUse" where "attemptId" = own.id)
        then interval '0' else ${at}::timestamptz - "startedAt" end as waited
      from "Attempt" as own where id = ${id}::uuid for no key update
    ), extra as (
      -- Extra time is a grant that is dated at the start.
      update "Grant" set "grantedAt" = pressed + waited from waiting
      where "attemptId" = ${id}::uuid and "grantedAt" = pressed
    )
    update "Attempt" set "leewayMs" = null, "startedAt" = pressed + waited,
      "deadlineAt" = "deadlineAt" + least(waited, leeway),
      "standardDeadlineAt" = case when "standardDeadlineAt" is not null
        then least("standardDeadlineAt" + waited, "deadlineAt" + least(waited, leeway)) end
    from waiting where id = ${id}::uuid
    returning "startedAt", "deadlineAt", pg_notify(${pagesChannel}, ${JSON.stringify({ kind: 'attempt', id })})::text`;
  const { startedAt, deadlineAt } = times ?? attempt;
  return { ...attempt, startedAt, deadlineAt, awaitsTask: false, serverNow: now() };
}
