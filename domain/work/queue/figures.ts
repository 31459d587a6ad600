/** The judge's queue, its recent work and its verdicts. Ages use the database's clock, which all machines share. */
import { ownPrefix } from '#contract/folder/own-slug.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { finishedJobs } from '#prisma/queue/reads.ts';
import type { Unrestricted } from '../access/reader.ts';
import { describedSql, lackedByAll, turnsSql } from './turns.ts';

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
export async function readQueue({ database }: Unrestricted): Promise<Queue> {
  const [row] = await database.$queryRaw<QueueRow[]>`
    with own as (
      select id, state = 'running' as "inHand", "workerId", coalesce("rejudgeAt", "createdAt") as "queuedAt"
      from "Submission" where state in ('queued', 'running')
      union all
      select id, state = 'running', "workerId", "createdAt" from "Run" where state in ('queued', 'running')
    ), waiting as (
      select * from (${Prisma.raw(turnsSql(describedSql('select * from own'), lackedByAll))}) as line where not "inHand"
    )
    select count(*) filter (where not "isRun")::int as submissions, count(*) filter (where "isRun")::int as runs,
      count(distinct account)::int as people,
      greatest(extract(epoch from now() - min("queuedAt")), 0)::float8 as "oldestWaitSeconds",
      greatest(extract(epoch from now() - min(greatest("queuedAt", "begunAt"))
        filter (where turn = 1 and lacks is null and not "overBudget")), 0)::float8 as "oldestTurnSeconds",
      (select coalesce(jsonb_object_agg("workerId", jobs), '{}') from (
        select "workerId", count(*) as jobs from own where "inHand" and "workerId" is not null group by 1
      ) busy) as "inHand",
      (select coalesce(jsonb_agg(per), '[]') from (
        select lacks as language, count(*) as jobs from waiting where lacks is not null group by 1 order by 1
      ) per) as lacking
    from waiting`;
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

/** Sums up pg-boss's recently completed jobs by kata. Cohorts' own katas are private and many, so they share one row. */
export async function readRecentJobs({ database }: Unrestricted): Promise<RecentJobs> {
  const rows = await database.$queryRaw<RecentRow[]>`
    with recent as materialized (
      select case when starts_with(coalesce(submission.kata, run.kata), ${ownPrefix}) then 'own-katas'
          else coalesce(submission.kata, run.kata) end as kata, job.retried,
        coalesce(submission.outcome, run.report ->> 'kind') = 'exhausted' as exhausted,
        extract(epoch from job."doneAt" - job."begunAt")::float8 as took,
        extract(epoch from now() - job."doneAt")::float8 as ago,
        extract(epoch from job."begunAt" - job."queuedAt")::float8 as waited
      from (${Prisma.raw(finishedJobs)}) as job
      left join "Submission" submission on submission.id = job.id
      left join "Run" run on run.id = job.id
      where job."doneAt" > now() - make_interval(mins => ${recentMinutes})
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

export interface Verdicts {
  /** Counts all submissions ever made. */
  byKind: Record<Verdict['kind'], number>;
  /** One count for each of the last sixty minutes, oldest first. */
  perMinute: number[];
  /** How many jobs the judge gave up on in the last hour. An own kata's failing suite is its instructors' concern. */
  internalErrors: number;
}

type VerdictRow = { kind: Verdict['kind']; minutesAgo: number | null; count: number; ours: number };

/** Whether the internal error in this column is the operator's concern. */
const isOurs = (column: 'verdict' | 'report'): Prisma.Sql =>
  Prisma.sql`(${Prisma.raw(column)} -> 'kataError' is null or not starts_with(kata, ${ownPrefix}))`;

/** Counts submissions by outcome. Runs contribute only to `internalErrors`. */
export async function readVerdicts({ database }: Unrestricted): Promise<Verdicts> {
  const rows = await database.$queryRaw<VerdictRow[]>`
    select outcome as kind, count(*)::int as count,
      count(*) filter (where case when outcome = 'internal-error' then ${isOurs('verdict')} end)::int as ours,
      case when "judgedAt" > now() - interval '1 hour'
        then greatest(floor(extract(epoch from now() - "judgedAt") / 60), 0)::int end as "minutesAgo"
    from "Submission" where outcome is not null group by 1, 4`;
  // Only a small report can be an internal error, and a large one is slow to unpack.
  const [runs] = await database.$queryRaw<{ count: number }[]>`
    select count(*)::int as count from "Run"
    where "createdAt" > now() - interval '1 hour'
      and case when pg_column_size(report) < 1000 then report ->> 'kind' = 'internal-error' and ${isOurs('report')} end`;
  const verdicts: Verdicts = {
    byKind: { passed: 0, failed: 0, crashed: 0, exhausted: 0, rejected: 0, 'internal-error': 0 },
    perMinute: Array.from({ length: 60 }, () => 0),
    internalErrors: runs!.count,
  };
  for (const { kind, minutesAgo, count, ours } of rows) {
    if (kind in verdicts.byKind) verdicts.byKind[kind] += count;
    if (minutesAgo === null) continue;
    verdicts.perMinute[59 - minutesAgo]! += count;
    verdicts.internalErrors += ours;
  }
  return verdicts;
}

/** By account id. It leaves out those who have made none. */
export async function countSubmissions({ database }: Unrestricted, accountIds: string[]): Promise<Map<string, number>> {
  const groups = await database.submission.groupBy({
    by: 'accountId',
    where: { accountId: { in: accountIds } },
    _count: true,
  });
  return new Map(groups.map(({ accountId, _count }) => [accountId, _count]));
}
