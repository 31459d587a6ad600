/**
 * Describes waiting jobs, and takes turns among learners. shares.ts builds the queue's order on this.
 *
 * Each job belongs to a *group*: its exam, or else a cohort. Within a group, everyone gets one submission and one run
 * going before anyone gets a second. Within a turn, each job is due some time after its arrival, and the one that is
 * due first goes first. So runs and timed submissions overtake other work, but only work that is not much older.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import { budgetMs } from '#contract/job/budget.ts';
import { examPrefix } from '#contract/job/queue.ts';
import { optionalLanguages } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';

/** How long after its arrival a job is due. A run takes a tenth of a verdict's time, so letting it pass costs little. */
export const dueAfterMs = { run: 0, timedSubmission: 2 * minuteMs, submission: 4 * minuteMs } as const;

/**
 * After a job begins, its account's next one gives way to all that arrive within this time. Without a limit, a learner
 * who ran their code once would wait for as long as newcomers kept coming.
 */
const afterTurnMs = 30_000;

/** Overtime has no clock. The deadline's own submission is dated at the deadline, so it has. */
const isTimed = `submission."createdAt" <= submission."deadlineAt" + interval '${graceMs} ms'`;

const dueAfter = `interval '1 ms' * case
  when submission."accountId" is null then ${dueAfterMs.run}
  when ${isTimed} then ${dueAfterMs.timedSubmission}
  else ${dueAfterMs.submission} end`;

/** An attempt's group, if it is a sitting. Nobody can start one at will, unlike a timed attempt or an instructor's trial. */
const examGroup = `case when sitting is not null then concat('${examPrefix}', "examCohortId", '/', assignment) end`;

const runExamGroup = `(
  select ${examGroup} from "Attempt"
  where "accountId" = own."accountId" and kata = own.kata and sitting is not null
    and "startedAt" <= own."createdAt" and ("endedAt" is null or "endedAt" > own."createdAt") limit 1)`;

/**
 * The cohort that uploaded the kata, or else one of the learner's, preferably one that sets the kata. Learners without
 * a cohort form one group, because a share each would let a few new accounts crowd out a class.
 */
const cohortGroup = `'cohort/' || coalesce(
  (select "cohortId"::text from "OwnKata" where slug = own.kata),
  (select "cohortId"::text from "Membership" as member
    where "accountId" = own."accountId" and "leftAt" is null
    order by (select "closedAt" is not null from "Cohort" where id = member."cohortId"),
      (select true from "Assignment" where "cohortId" = member."cohortId" and kata = own.kata and "isSet" limit 1),
      "joinedAt" desc
    limit 1),
  'none')`;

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
 * - its `group`, and whether that `isExam`;
 * - `overBudget`, and `begunAt`: when its account's last turn began;
 * - `ownDueAt`, which orders one account's jobs, and `dueAt`, which orders those of a turn.
 *
 * Each `limit 1` keeps its lookup per job. As a plain join, PostgreSQL might hash every submission ever made.
 * `offset 0` keeps it from repeating a lookup at each mention.
 */
export const describedSql = (jobs: string): string => `
  select job.*, starts_with("group", '${examPrefix}') as "isExam", "begunAt",
    coalesce("overBudget", false) as "overBudget", "queuedAt" + "dueAfter" as "ownDueAt",
    greatest("queuedAt", "begunAt" + interval '${afterTurnMs} ms') + "dueAfter" as "dueAt"
  from (
    select job.*, submission."accountId" is null as "isRun", coalesce(submission.language, run.language) as language,
      coalesce(submission."accountId", run."accountId", job.id) as account, ${dueAfter} as "dueAfter",
      coalesce(submission."group", run."group", 'cohort/none') as "group"
    from (${jobs}) as job
    left join lateral (
      select own."accountId", language, "createdAt", "deadlineAt", coalesce(exam, ${cohortGroup}) as "group"
      from "Submission" as own,
        lateral (select "deadlineAt", ${examGroup} as exam from "Attempt" where id = "attemptId" limit 1) as attempt
      where own.id = job.id limit 1) submission on true
    left join lateral (
      select "accountId", language, coalesce(${runExamGroup}, ${cohortGroup}) as "group" from "Run" as own
      where id = job.id and submission."accountId" is null limit 1) run on true
    offset 0
  ) as job
  left join lateral (
    select "accountId", case when "isRun" then "begunAt" else "submissionBegunAt" end as "begunAt",
      "usedMs" > ${budgetMs} and "minuteFrom" > now() - interval '1 minute' as "overBudget"
    -- Asked for equality, PostgreSQL would scan a class's few pages once per job, instead of using the index.
    from "JudgingShare" where "accountId" >= account order by "accountId" limit 1) share on share."accountId" = account`;

/**
 * Numbers the turns of the query `described`, which returns rows of `describedSql`. `lacked` is one of the two arrays
 * above. It adds these columns:
 *
 * - `lacks`: its language if it waits and that is `lacked`, otherwise null. Such jobs come last, and hold nobody up;
 * - `turn`: 1 for the first unfinished job of its account and kind, 2 for the second, and so on. An exam's jobs count
 *   apart, so that they do not wait for their learner's own homework.
 */
export const turnsSql = (described: string, lacked: string): string => `
  select *, (row_number() over (
    partition by account, "isRun", "isExam" order by "inHand" desc, lacks is not null, "ownDueAt", id))::int as turn
  from (${described}) as job,
    lateral (select case when not "inHand" and language = any(${lacked}) then language end as lacks) as lacking`;
