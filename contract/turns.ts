/**
 * Whose turn it is to be judged. Everybody has one job in hand before anybody has two, and of those with as many, the one goes first whose
 * last job was begun longest ago. So nobody waits behind a second job of somebody else, however many that one has sent.
 *
 * Site and workers read the order by the same query, from the queue itself: it holds for any number of workers, and after any of them died.
 */
import { judgingQueue } from './queue.ts';

/** Processor time that judging may take for one person in a minute. Beyond it their work waits until nobody else does; none is refused. */
export const budgetMs = 20_000;

/** One unfinished job, as `lineSql` returns it. */
export interface InLine {
  id: string;
  /** The account whose work it is. */
  account: string;
  inHand: boolean;
  /** 1 for the first unfinished job of its account, 2 for the second, and so on. */
  turn: number;
  overBudget: boolean;
  /** Jobs that are in hand or come before it. */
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
