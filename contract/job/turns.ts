/**
 * Decides whose job is judged next. Everyone gets one submission and one run going before anyone gets a second. Within
 * a turn, each job is due some time after its arrival, and the one that is due first goes first. So an exam's jobs and
 * runs overtake other work, but only work that is not much older.
 *
 * The site and the workers read this order from the queue with the same query, so it holds for any number of workers,
 * even after one dies. A worker that lacks a job's language orders the queue as if that job were not there.
 */
import { graceMs } from '../attempt/attempt.ts';
import { optionalLanguages } from '../language/languages.ts';
import { minuteMs } from '../time-units.ts';

/** CPU time per person and minute. Beyond it, their jobs wait until nobody else's do. No job is refused. */
export const budgetMs = 20_000;

/**
 * How long after its arrival a job is due. A run takes a tenth of a verdict's time, so letting it pass costs the others
 * little. Within a turn, other work gives way to an exam for five minutes, in which a hall's last verdicts come.
 */
export const dueAfterMs = {
  examRun: 0,
  examSubmission: 2 * minuteMs,
  run: 7 * minuteMs,
  timedSubmission: 9 * minuteMs,
  submission: 11 * minuteMs,
} as const;

/**
 * After a job begins, its account's next one gives way to all that arrive within this time. Without a limit, a learner
 * who ran their code once would wait for as long as newcomers kept coming.
 */
const afterTurnMs = 30_000;

/** Overtime has no clock. The deadline's own submission is dated at the deadline, so it has. */
const isTimed = `coalesce(submission."createdAt" <= submission."deadlineAt" + interval '${graceMs} ms', false)`;

/** Only a sitting counts, which nobody can start at will, unlike a timed attempt or an instructor's trial. */
const isExamRun = `(
  select true from "Attempt"
  where "accountId" = run."accountId" and kata = run.kata and sitting is not null and "endedAt" is null
    and "startedAt" <= run."createdAt" limit 1)`;

const dueAfter = `interval '1 ms' * case
  when submission."accountId" is null then case when ${isExamRun} then ${dueAfterMs.examRun} else ${dueAfterMs.run} end
  when submission.sitting is not null then ${dueAfterMs.examSubmission}
  when ${isTimed} then ${dueAfterMs.timedSubmission}
  else ${dueAfterMs.submission} end`;

/** An SQL array of the optional languages that a worker with these lacks. */
export const lackedWith = (own: readonly string[]): string =>
  `'{${optionalLanguages.filter((language) => !own.includes(language)).join()}}'::text[]`;

/** An SQL array of the optional languages that no live worker has. */
export const lackedByAll = `array(
  select unnest(${lackedWith([])})
  except select unnest(languages) from "Worker" where "seenAt" > now() - interval '15 seconds')`;

/**
 * Describes the jobs of the query `jobs`, which returns at least each one's `id`, `inHand` (a worker has it) and
 * `queuedAt`. The result has no parameters. It adds these columns:
 *
 * - `language`, and the `account` that owns the job;
 * - `isRun`, which a replay is too;
 * - `overBudget`, and `begunAt`: when its account's last turn began;
 * - `ownDueAt`, which orders one account's jobs, and `dueAt`, which orders those of a turn.
 *
 * Each `limit 1` keeps its lookup per job. As a plain join, PostgreSQL might hash every submission ever made.
 * `offset 0` keeps it from repeating a lookup at each mention.
 */
export const describedSql = (jobs: string): string => `
  select job.*, "begunAt", coalesce("overBudget", false) as "overBudget", "queuedAt" + "dueAfter" as "ownDueAt",
    greatest("queuedAt", "begunAt" + interval '${afterTurnMs} ms') + "dueAfter" as "dueAt"
  from (
    select job.*, submission."accountId" is null as "isRun", coalesce(submission.language, run.language) as language,
      coalesce(submission."accountId", run."accountId", job.id) as account, ${dueAfter} as "dueAfter"
    from (${jobs}) as job
    left join lateral (
      select own."accountId", language, "createdAt", "deadlineAt", sitting
      from "Submission" as own,
        lateral (select "deadlineAt", sitting from "Attempt" where id = "attemptId" limit 1) as attempt
      where own.id = job.id limit 1) submission on true
    left join lateral (
      select "accountId", kata, language, "createdAt" from "Run"
      where id = job.id and submission."accountId" is null limit 1) run on true
    offset 0
  ) as job
  left join lateral (
    select "accountId", case when "isRun" then "begunAt" else "submissionBegunAt" end as "begunAt",
      "usedMs" > ${budgetMs} and "minuteFrom" > now() - interval '1 minute' as "overBudget"
    -- Asked for equality, PostgreSQL would scan a class's few pages once per job, instead of using the index.
    from "JudgingShare" where "accountId" >= account order by "accountId" limit 1) share on share."accountId" = account`;

/**
 * Orders the jobs of the same query. `lacked` is one of the two arrays above. It adds to `describedSql`:
 *
 * - `lacks`: its language if it waits and that is `lacked`, otherwise null. Such jobs come last, and hold nobody up;
 * - `turn`: 1 for the first unfinished job of its account and kind, 2 for the second, and so on;
 * - `ahead`: how many jobs are running or come before it.
 */
export const turnsSql = (jobs: string, lacked: string): string => `
  select *, (row_number() over (
    order by "inHand" desc, lacks is not null, "overBudget", turn, "dueAt", "queuedAt", id) - 1)::int as ahead
  from (
    select *, (row_number() over (
      partition by account, "isRun" order by "inHand" desc, lacks is not null, "ownDueAt", id))::int as turn
    from (${describedSql(jobs)}) as job,
      lateral (select case when not "inHand" and language = any(${lacked}) then language end as lacks) as lacking
  ) turns`;
