/** Chooses a worker's next job from the front of the queue, and starts it, in one statement. */
import type { Language } from '#contract/language/languages.ts';
import { Prisma } from '#prisma/generated/client.ts';
import {
  frontJobs,
  isBeforeEdge,
  jobsInHand,
  lanesSql,
  ownLane,
  releasingNext,
  sortingJobs,
} from '#prisma/queue/lanes.ts';
import { analyseOutgrown } from '#prisma/queue/statistics.ts';
import { lockingJob, startingJob } from '#prisma/queue/writes.ts';
import type { Unrestricted } from '../access/reader.ts';
import { clockedSql, examJobsInARow, groupRank, orderedSql, startMs, tiers } from '../queue/shares.ts';
import { describedSql, lackedWith, turnsSql } from '../queue/turns.ts';
import { type JobInput, takenInput, type TakenRow, takingRow, withoutFlush } from './job-store.ts';

const { raw, sql } = Prisma;

export interface Taking {
  reader: Unrestricted;
  workerId: string;
  /** The optional languages that this worker has now. Default: none. */
  languages?(): readonly Language[];
}

/**
 * Whom a slot serves. The last three serve only learners within their budget, and only examinees while an exam's job
 * waits.
 *
 * - `examinees`: an exam's job;
 * - `runners`: a run, if its learner has no other in progress;
 * - `newcomers`: any job, if its learner has none in progress;
 * - `outsiders`: any job, if its whole group has none in progress.
 */
export type Whose = 'anybody' | 'examinees' | 'runners' | 'newcomers' | 'outsiders';

/** A job in progress. */
export interface TakenJob {
  id: string;
  /** Tells this try from others, as pg-boss counts them. */
  retryCount: number;
  /** The job's owner. */
  account: string;
  isExam: boolean;
  /** Null if its row is already done or was swept. */
  input: JobInput | null;
  /** Whether other jobs were waiting. */
  more: boolean;
  /** Whether a run was among them. */
  moreRuns: boolean;
  /** Whether an exam's job was among them. */
  moreExams: boolean;
}

/** How many jobs of each lane a worker reads at first. A shorter queue is never sorted into lanes. */
const firstDepth = 16;
/** How many exams' lanes it reads at first, and how many cohorts'. The second serves if another worker empties the first. */
const firstGroups = 2;

/** Up to this depth, a worker that finds the exams' jobs locked looks again. After that, their holder has stalled. */
const patientDepth = 8 * firstDepth;

const isFirstTurn = `line.turn = 1 and not line."overBudget"`;
const examWaits = `(
  exists (select from line where tier = ${tiers.exam}) or exists (select from unread where "isExam"))`;

/** What a slot takes. `kinds` holds for lanes and jobs alike. A `polite` slot takes no cohort's job while an exam's waits. */
const admits: Record<Whose, { kinds: string; jobs: string; polite?: true }> = {
  anybody: { kinds: 'true', jobs: 'true' },
  examinees: { kinds: '"isExam"', jobs: `tier = ${tiers.exam}` },
  runners: { kinds: '"isRun"', jobs: isFirstTurn, polite: true },
  newcomers: { kinds: 'true', jobs: `${isFirstTurn} and account not in (select account from held)`, polite: true },
  outsiders: { kinds: '("group" not in (select "group" from held))', jobs: isFirstTurn, polite: true },
};

/**
 * Defines `line`, the waiting jobs at the front in their order, and `unread`, the lanes that may hold others. A lane
 * that was read in part has the `key` and `queuedAt` of its last job that was.
 */
const readingFront = (whose: Whose, lacked: string, depth: number): Prisma.Sql => sql`
  held as materialized (${raw(describedSql(jobsInHand))}),
  lane as materialized (
    select *, ${raw(`${admits[whose].kinds} and dense_rank() over (
      partition by "isExam", (${admits[whose].kinds})::int order by ${groupRank('lane')})`)}
      <= ${(firstGroups * depth) / firstDepth}::int as "isRead"
    from (${raw(clockedSql(lanesSql, 'held'))}) as lane where language <> all(${raw(lacked)})
  ), front as materialized (${frontJobs('select prefix from lane where "isRead"', lacked, depth)}),
  unread as materialized (
    select lane.*, key, "queuedAt" from lane left join (select * from front where "hidesMore") as last using (prefix)
    where not "isRead" or "hidesMore"
  ), ${raw(`turns as materialized (${turnsSql(
    `select * from held union all ${describedSql('select distinct id, "inHand", "queuedAt", "startedAt" from front')}`,
    lacked,
  )}),
  line as materialized (select * from (${orderedSql('turns')}) as job where not "inHand" and lacks is null)`)}`;

/** Whether an ordinary slot must leave cohorts' jobs alone, even if another worker is taking or sorting the exams'. */
const insistsOnExam = (whose: Whose, depth: number): Prisma.Sql =>
  sql`(${whose === 'anybody' && depth <= patientDepth}::boolean and exists (select from line where ${raw(`tier = ${tiers.exam}`)}))`;

const hidesUnsorted = sql`exists (select from front where "hidesMore" and prefix is null)`;

/** Whether a job behind `edge`, a row of `unread`, could come before `line`. Which cohort's job passes matters little. */
const mayComeFirst = sql`not line.passes and case
  when edge."group" = line."group" then (line.turn = 1 and not line."goesLast" and ${isBeforeEdge}) is not true
  else ${raw(`(case when edge."isExam" then ${tiers.exam} else ${tiers.cohort} end, ${groupRank('edge')})
    < (line.tier, ${groupRank('line')})`)} end`;

/** This agrees with `ahead` on the first job. After that, `ahead` only estimates, and needs the whole queue. */
const byRank = raw(`line.passes desc, line.tier, ${groupRank('line')}, line.place`);

/**
 * Defines `chosen`, the first job that suits the slot and is not locked. Two workers that choose at once see the same
 * order, so the second skips the row that the first has locked, and gets the next learner.
 */
function choosing(whose: Whose, depth: number): Prisma.Sql {
  const { kinds, jobs, polite } = admits[whose];
  const suits = raw(polite ? `${kinds} and ("isExam" or not ${examWaits})` : kinds);
  return sql`
    edge as (select * from unread where ${suits}),
    chosen as materialized (
      select line.*, case when "wasSorted" then ${raw(ownLane)} end as "ownLane"
      from (
        select * from line
        where ${suits} and ${raw(jobs)} and not ${hidesUnsorted} and not exists (select from edge where ${mayComeFirst})
          and ("isExam" or passes or not ${insistsOnExam(whose, depth)})
        order by ${byRank}
      ) as line, lateral (${lockingJob(sql`line.id`)}) as job
      -- An attempt's end locks its waiting submissions, and its process may stall.
      where line."isRun" or exists (select from "Submission" where id = job.id for no key update skip locked)
      order by ${byRank} limit 1)`;
}

const earliestClock = (isExam: string): string => `coalesce(least(
  (select min("clockMs") from line where ${isExam}), (select min("clockMs") from unread where ${isExam})), 0)`;

/**
 * Notes the start of `chosen` in the one row of "JudgingClock". If two workers let a job pass the exams at once, the
 * second finds the count reset, returns no row, and must choose again.
 */
const counting = raw(`
  insert into "JudgingClock" as clock ("examMs", "cohortMs", "examJobs", "cohortBegunAt")
  select ${earliestClock('"isExam"')}, ${earliestClock('not "isExam"')},
    "isExam"::int, case when not "isExam" then clock_timestamp() end
  from chosen
  on conflict (id) do update set
    "examMs" = greatest(clock."examMs", excluded."examMs"), "cohortMs" = greatest(clock."cohortMs", excluded."cohortMs"),
    "examJobs" = least(clock."examJobs" + 1, ${examJobsInARow}) * excluded."examJobs",
    "cohortBegunAt" = greatest(clock."cohortBegunAt", excluded."cohortBegunAt")
  where clock."examJobs" >= ${examJobsInARow} or not (select passes from chosen)
  returning 1`);

const fetchedId = sql`(select id from fetched)`;

/** Each write reads the one before, so that all workers lock the shared rows in the same order. */
const takingTurn = (whose: Whose, workerId: string, lacked: string, depth: number): Prisma.Sql => sql`
  with ${readingFront(whose, lacked, depth)}, ${choosing(whose, depth)},
  counted as (${counting}),
  fetched as (${startingJob(sql`(select id from chosen, counted)`)}
  ), submission as (${takingRow('submission', fetchedId, workerId)}
  ), run as (${takingRow('run', fetchedId, workerId)}
  ), begun as (
    insert into "JudgingShare" as share ("accountId", "begunAt", "submissionBegunAt")
    select id, clock_timestamp(), (select clock_timestamp() from submission)
    from "Account" where id = (select account from chosen, fetched)
    on conflict ("accountId") do update set "begunAt" = excluded."begunAt",
      "submissionBegunAt" = coalesce(excluded."submissionBegunAt", share."submissionBegunAt")
    returning 1
  ), served as (${raw(`
    insert into "JudgingGroup" as own (name, "servedMs")
    select "group", "clockMs" - "heldMs" + ${startMs} from chosen, begun
    on conflict (name) do update set "servedMs" = greatest(own."servedMs" + ${startMs}, excluded."servedMs")`)}
  ), rest as (
    select "isRun", "isExam" from line where id <> ${fetchedId} union all select "isRun", "isExam" from unread
  )
  select id, "retryCount", account, "isExam", "ownLane", "sawAll", exists (select from rest) as more,
    exists (select from rest where "isRun") as "moreRuns", exists (select from rest where "isExam") as "moreExams",
    kind, kata, taken.language, source, "fromMemory", "order", ${withoutFlush}
  from (
    select not (${hidesUnsorted} or ${insistsOnExam(whose, depth)} or exists (select from edge union all select from chosen))
      as "sawAll") as always
    left join (fetched join chosen using (id)) on true
    left join (select * from submission union all select * from run) as taken on true`;

type StartedRow = Omit<TakenJob, 'input'> & { ownLane: string | null } & (TakenRow | { kind: null });
type Row = StartedRow | { id: null; sawAll: boolean };

/**
 * Starts the job whose turn it is (domain/work/queue/shares.ts), which this worker must then finish or fail. Returns null if
 * there is none that it can judge.
 */
export async function takeTurn(whose: Whose, { reader, workerId, languages }: Taking): Promise<TakenJob | null> {
  const lacked = lackedWith(languages?.() ?? []);
  for (let depth = firstDepth; ; depth *= 2) {
    const [row] = await reader.select<[Row]>`${takingTurn(whose, workerId, lacked, depth)}`;
    if (row.id !== null) return withNextReleased(reader, row);
    if (row.sawAll) return null;
    await analyseOutgrown(reader.database);
    await reader.database.$executeRaw(sortingJobs(describedSql, 2 * depth));
  }
}

/** A statement of its own, because the one that took the job cannot see what another worker parked meanwhile. */
async function withNextReleased({ database }: Unrestricted, row: StartedRow): Promise<TakenJob> {
  const { id, retryCount, account, isExam } = row;
  // A hall's first turns fill "JudgingShare" while the queue drains.
  // The job's heartbeat begins only after this, so upkeep may neither delay nor fail it. Later rounds make up for both.
  if (row.ownLane !== null) void analyseOutgrown(database).catch(() => {});
  const released = row.ownLane !== null && (await database.$executeRaw(releasingNext(row.ownLane)).catch(() => 0)) > 0;
  return {
    id,
    retryCount,
    account,
    isExam,
    more: row.more || released,
    moreRuns: row.moreRuns || (released && row.kind !== 'submission'),
    moreExams: row.moreExams || (released && isExam),
    input: row.kind === null ? null : takenInput(id, row),
  };
}
