/**
 * Decides whose job is judged next, by sharing the judge among groups (turns.ts). Exams go before cohorts, whatever
 * the age of their jobs, and groups of the same kind get equal time.
 *
 * This is start-time fair queuing. Each group has a clock, which runs while the judge works for it, and the group with
 * the earliest clock goes next. No clock is earlier than that of the group last served, so an idle group saves nothing
 * up. Counting jobs would not do, because an instructor decides what a verdict costs.
 *
 * The site and the workers read this order with the same query, so it holds for any number of workers, even after one
 * dies. A worker that lacks a job's language orders the queue as if that job were not there.
 */

/** What a start adds to its group's clock, so that groups take turns before any of their jobs has finished. */
export const startMs = 100;

/** After this many exam jobs in a row, one other job may pass the exams. */
export const examJobsInARow = 9;

/**
 * The order of precedence. `surplus` is an exam's job whose owner is over budget and has an earlier one unfinished.
 * Their endless loops must not stop every cohort. It waits only for that earlier job, whose end frees a slot and makes
 * it an ordinary exam job.
 */
export const tiers = { exam: 0, cohort: 1, surplus: 2 };
const isSurplus = `("overBudget" and turn > 1)`;

/**
 * Adds their groups' clocks to the rows of the query `rows`, which have a `group` and `isExam`. The relation `jobs` has
 * rows of `describedSql` with `startedAt`, including all that are in hand. It adds these columns, in milliseconds:
 *
 * - `servedMs`: the stored clock, and `heldMs`: how long the group's jobs in hand have taken so far;
 * - `clockMs`: the clock now;
 * - `jobMs`: how far a job usually moves it.
 */
export const clockedSql = (rows: string, jobs: string): string => `
  select own.*, coalesce("servedMs", 0) as "servedMs", coalesce("heldMs", 0) as "heldMs",
    coalesce("jobMs", 0) + ${startMs} as "jobMs",
    greatest(coalesce("servedMs", 0) + coalesce("heldMs", 0), case when "isExam"
      then (select "examMs" from "JudgingClock") else (select "cohortMs" from "JudgingClock") end) as "clockMs"
  from (${rows}) as own
  left join lateral (select "servedMs", "jobMs" from "JudgingGroup" where name = own."group" limit 1) as stored on true
  left join (
    select "group", sum(greatest(1000 * extract(epoch from now() - "startedAt"), 0))::float8 as "heldMs"
    from ${jobs} where "inHand" group by 1) as held using ("group")`;

/** The columns by which a group ranks among those of its tier, for the row `row` of `clockedSql`. */
export const groupRank = (row: string): string => `${row}."clockMs", ${row}."servedMs", ${row}."group"`;

/**
 * Whether a cohort's job may pass the exams. None may be in hand, or slow ones would fill the slots. And none may have
 * begun since the oldest waiting exam job arrived, because that would then wait for a second. A `surplus` job does
 * not count, because it waits for its owner's work instead.
 */
const mayPass = (turns: string): string => `exists (
  select from "JudgingClock" where "examJobs" >= ${examJobsInARow}
    and not exists (select from ${turns} where "inHand" and not "isExam")
    and coalesce("cohortBegunAt", '-infinity') < (
      select min("queuedAt") from ${turns} where "isExam" and not ${isSurplus} and not "inHand" and lacks is null))`;

/**
 * Whether a job goes last in its group. An examinee's stops doing so once it keeps a cohort's job from passing, or one
 * learner over budget could cost every cohort its turns.
 */
const goesLast = `"overBudget" and not ("isExam" and turn = 1 and "queuedAt" <= coalesce(
  (select "cohortBegunAt" from "JudgingClock" where "examJobs" >= ${examJobsInARow}), '-infinity'))`;

/**
 * Orders the relation `turns`, which has rows of `turnsSql` with `startedAt`. It adds to `clockedSql`:
 *
 * - its `place` in its group, its `tier`, and whether the job `goesLast` there or `passes` the exams;
 * - `ahead`: how many jobs are running or come before it. Between groups, this assumes that jobs take their usual time.
 */
export function orderedSql(turns: string): string {
  const byClock = `"clockMs" + "jobMs" * (place - 1), "servedMs", "group", place`;
  return `
  select *, (row_number() over (
    order by "inHand" desc, lacks is not null, passes desc, tier, ${byClock}) - 1)::int as ahead
  from (
    select *, tier = ${tiers.cohort} and not "inHand" and lacks is null and ${mayPass(turns)}
      and row_number() over (partition by tier, "inHand", lacks order by ${byClock}) = 1 as passes
    from (
      select *,
        row_number() over (
          partition by "group", "inHand", lacks order by "goesLast", turn, "dueAt", "queuedAt", id) as place,
        case when not "isExam" then ${tiers.cohort}
          when ${isSurplus} then ${tiers.surplus} else ${tiers.exam} end as tier
      from (${clockedSql(`select *, ${goesLast} as "goesLast" from ${turns}`, turns)}) as job
    ) as job
  ) as job`;
}
