/**
 * Decides whose job is judged next. Everyone gets one job running before anyone gets two. Within a turn, pressing jobs
 * go first: submissions against the clock, and other jobs that have waited long enough. Among equals, the oldest job
 * goes first, unless its account has just had a turn. So one person's many jobs do not hold the others up.
 *
 * The site and the workers read this order from the queue with the same query, so it holds for any number of workers,
 * even after one dies. A worker that lacks a job's language orders the queue as if that job were not there.
 */
import { graceMs } from '../attempt/attempt.ts';
import { optionalLanguages } from '../language/languages.ts';
import { jobQueue } from './queue.ts';

/** CPU time per person and minute. Beyond it, their jobs wait until nobody else's do. No job is refused. */
export const budgetMs = 20_000;

/**
 * How long a run, or a submission without a clock, gives way to timed submissions. A run takes a tenth of a
 * submission's time, so letting it in sooner costs them little.
 */
export const givesWayMs = { run: 30_000, submission: 120_000 } as const;

/**
 * After a job begins, its account's next one gives way to all that arrive within this time. Without a limit, a learner
 * who ran their code once would wait for as long as newcomers kept coming.
 */
const afterTurnMs = 30_000;

/** Overtime has no clock. The deadline's own submission is dated at the deadline, so it has. */
const isTimed = `coalesce(submission."createdAt" <= submission."deadlineAt" + interval '${graceMs} ms', false)`;
const isPressing = `
  ${isTimed} or job.created_on < now() - case when submission."accountId" is null
      then interval '${givesWayMs.run} ms' else interval '${givesWayMs.submission} ms' end`;

/** An SQL array of the optional languages that a worker with these lacks. */
export const lackedWith = (own: readonly string[]): string =>
  `'{${optionalLanguages.filter((language) => !own.includes(language)).join()}}'::text[]`;

/** An SQL array of the optional languages that no live worker has. */
export const lackedByAll = `array(
  select unnest(${lackedWith([])})
  except select unnest(languages) from "Worker" where "seenAt" > now() - interval '15 seconds')`;

/**
 * A query without parameters for every unfinished job, to be used as `(…) as line`. `lacked` is one of the two arrays
 * above. Its columns:
 *
 * - `id`, and the `account` that owns the job;
 * - `inHand`: a worker has it;
 * - `lacks`: its language if it waits and that is `lacked`, otherwise null. Such jobs come last, and hold nobody up;
 * - `turn`: 1 for the first unfinished job of its account, 2 for the second, and so on;
 * - `overBudget`;
 * - `ahead`: how many jobs are running or come before it.
 *
 * Each `limit 1` keeps its lookup per job. As a plain join, PostgreSQL might hash every submission ever made.
 */
export const lineSql = (lacked: string): string => `
  select id, account, "inHand", lacks, turn, "overBudget",
    (row_number() over (
      order by "inHand" desc, lacks is not null, "overBudget", turn, pressing desc,
        greatest("createdAt", "begunAt" + interval '${afterTurnMs} ms'), "createdAt", id
    ) - 1)::int as ahead
  from (
    select unfinished.*, share."begunAt",
      (row_number() over (
        partition by account order by "inHand" desc, lacks is not null, timed desc, "createdAt", id))::int as turn,
      coalesce(share."usedMs" > ${budgetMs} and share."minuteFrom" > now() - interval '1 minute', false) as "overBudget"
    from (
      select job.id, job.state = 'active' as "inHand", ${isTimed} as timed, ${isPressing} as pressing,
        case when job.state <> 'active' and coalesce(submission.language, run.language) = any(${lacked})
          then coalesce(submission.language, run.language) end as lacks,
        coalesce(submission."accountId", run."accountId", job.id) as account,
        coalesce(submission."createdAt", run."createdAt", job.created_on) as "createdAt"
      from pgboss.job
      left join lateral (
        select "accountId", language, "createdAt", (select "deadlineAt" from "Attempt" where id = "attemptId")
        from "Submission" where id = job.id limit 1) submission on true
      left join lateral (select "accountId", language, "createdAt" from "Run" where id = job.id limit 1) run on true
      -- Only a list of states matches pg-boss's index of unfinished jobs.
      where job.name = '${jobQueue}' and job.state in ('created', 'retry', 'active')
    ) unfinished
    left join "JudgingShare" share on share."accountId" = account
  ) turns`;
