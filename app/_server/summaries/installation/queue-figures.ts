/** The judge's queue and its recent work. Ages use the database's clock, which all machines share. */
import { jobQueue } from '#contract/job/queue.ts';
import { budgetMs, lackedByAll } from '#contract/job/turns.ts';
import type { Language } from '#contract/language/languages.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface Queue {
  waiting: { submissions: number; runs: number };
  /** How many people the waiting jobs belong to. */
  people: number;
  oldestWaitSeconds: number;
  /**
   * The longest that anyone has gone unserved. Excludes waits that say nothing of the judge's speed: behind their own
   * jobs of the same kind, over budget, or for a language.
   */
  oldestTurnSeconds: number;
  /** How many jobs each worker is judging, by worker id. */
  inHand: Record<string, number>;
  /** How many jobs wait for each language that no running worker has. */
  lacking: { language: Language; jobs: number }[];
}

type QueueRow = Queue['waiting'] & Omit<Queue, 'waiting'>;

/** Reads our own tables rather than pg-boss's, because a submission whose job was lost is still waiting. */
export async function readQueue(): Promise<Queue> {
  const [row] = await database().$queryRaw<QueueRow[]>`
    with unfinished as (
      select 'submission' as kind, "accountId", language, state, "workerId", coalesce("rejudgeAt", "createdAt") as "queuedAt"
      from "Submission" where state in ('queued', 'running')
      union all
      select 'run', "accountId", language, state, "workerId", "createdAt" from "Run" where state in ('queued', 'running')
    ), line as (
      select unfinished.*, extract(epoch from now() - "queuedAt")::float8 as waited,
        lacked, not lacked and row_number() over (partition by "accountId", kind order by state desc, lacked, "queuedAt") = 1
          and not coalesce("usedMs" > ${budgetMs} and "minuteFrom" > now() - interval '1 minute', false) as "hasTurn",
        extract(epoch from now() - case kind when 'run' then "begunAt" else "submissionBegunAt" end)::float8 as "sinceServed"
      from unfinished left join "JudgingShare" using ("accountId"),
        lateral (select language = any(${Prisma.raw(lackedByAll)}) as lacked) as its
    )
    select count(*) filter (where kind = 'submission')::int as submissions, count(*) filter (where kind = 'run')::int as runs,
      count(distinct "accountId")::int as people,
      greatest(max(waited), 0) as "oldestWaitSeconds",
      greatest(max(least(waited, "sinceServed")) filter (where "hasTurn"), 0) as "oldestTurnSeconds",
      (select coalesce(jsonb_object_agg("workerId", jobs), '{}') from (
        select "workerId", count(*) as jobs from unfinished where state = 'running' and "workerId" is not null group by 1
      ) busy) as "inHand",
      (select coalesce(jsonb_agg(per), '[]') from (
        select language, count(*) as jobs from line where state = 'queued' and lacked group by 1 order by 1
      ) per) as lacking
    from line where state = 'queued'`;
  const { submissions, runs, ...rest } = row!;
  return { waiting: { submissions, runs }, ...rest };
}

export const recentMinutes = 15;

export interface KataWork {
  kata: string;
  jobs: number;
  seconds: number;
  /** How many jobs ran until a limit stopped them, as endless loops do, and how long they took. */
  overLimit: number;
  overLimitSeconds: number;
  /** How many jobs were retried because the judge failed or a worker died. */
  retried: number;
}

/** The jobs that finished in the last `recentMinutes`. */
export interface RecentJobs {
  /** Sorted by time taken, most first. */
  katas: KataWork[];
  /** The time from sending a job to the start of judging. Null if there were no jobs. */
  waitSeconds: { median: number; p95: number } | null;
  /** The time since the last job finished. */
  lastDoneSeconds: number | null;
}

type RecentRow = Omit<KataWork, 'kata'> & {
  kata: string | null;
  waits: [number, number] | null;
  lastDone: number | null;
};

/** Sums up pg-boss's recently completed jobs by kata. */
export async function readRecentJobs(): Promise<RecentJobs> {
  const rows = await database().$queryRaw<RecentRow[]>`
    with recent as materialized (
      select coalesce(submission.kata, run.kata) as kata, job.retry_count > 0 as retried,
        coalesce(submission.outcome, run.report ->> 'kind') = 'exhausted' as exhausted,
        extract(epoch from job.completed_on - job.started_on)::float8 as took,
        extract(epoch from now() - job.completed_on)::float8 as ago,
        extract(epoch from job.started_on - job.created_on)::float8 as waited
      from pgboss.job
      left join "Submission" submission on submission.id = job.id
      left join "Run" run on run.id = job.id
      where job.name = ${jobQueue} and job.completed_on > now() - make_interval(mins => ${recentMinutes})
        and coalesce(submission.id, run.id) is not null
    )
    select kata, count(*)::int as jobs, coalesce(sum(took), 0) as seconds,
      count(*) filter (where exhausted)::int as "overLimit", coalesce(sum(took) filter (where exhausted), 0) as "overLimitSeconds",
      count(*) filter (where retried)::int as retried, min(ago) as "lastDone",
      percentile_cont(array[0.5, 0.95]) within group (order by waited) as waits
    from recent group by rollup (kata) order by seconds desc, kata`;
  // The rollup's total row exists even without jobs.
  const { waits, lastDone } = rows.find(({ kata }) => kata === null)!;
  return {
    katas: rows.flatMap(({ kata, jobs, seconds, overLimit, overLimitSeconds, retried }) =>
      kata === null ? [] : [{ kata, jobs, seconds, overLimit, overLimitSeconds, retried }],
    ),
    waitSeconds: waits ? { median: waits[0], p95: waits[1] } : null,
    lastDoneSeconds: lastDone,
  };
}
