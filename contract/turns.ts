/**
 * Decides whose job is judged next. Everyone gets one job running before anyone gets two. Among equals, the account
 * whose last job started longest ago goes first. So nobody waits behind another person's second job, however many that
 * person sent.
 *
 * The site and the workers read this order from the queue with the same query, so it holds for any number of workers,
 * even after one dies.
 */
import { judgingQueue } from './queue.ts';

/** CPU time per person and minute. Beyond it, their jobs wait until nobody else's do. No job is refused. */
export const budgetMs = 20_000;

/** One unfinished job, as `lineSql` returns it. */
export interface InLine {
  id: string;
  /** The job's owner. */
  account: string;
  inHand: boolean;
  /** 1 for the first unfinished job of its account, 2 for the second, and so on. */
  turn: number;
  overBudget: boolean;
  /** How many jobs are running or come before it. */
  ahead: number;
}

/** A query without parameters for every unfinished job, to be used as `(…) as line`. */
export const lineSql = `
  select id, account, "inHand", turn, "overBudget",
    (row_number() over (order by "inHand" desc, "overBudget", turn, "begunAt" nulls first, "createdAt", id) - 1)::int as ahead
  from (
    select unfinished.*, share."begunAt",
      (row_number() over (partition by account order by "inHand" desc, "createdAt", id))::int as turn,
      coalesce(share."usedMs" > ${budgetMs} and share."minuteFrom" > now() - interval '1 minute', false) as "overBudget"
    from (
      select job.id, job.state = 'active' as "inHand",
        coalesce(submission."accountId", run."accountId", job.id) as account,
        coalesce(submission."createdAt", run."createdAt", job.created_on) as "createdAt"
      from pgboss.job
      left join "Submission" submission on submission.id = job.id
      left join "Run" run on run.id = job.id
      where job.name = '${judgingQueue}' and job.state <= 'active'
    ) unfinished
    left join "JudgingShare" share on share."accountId" = account
  ) turns`;
