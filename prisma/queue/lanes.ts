/**
 * Keeps a long queue in order, so that a worker reads only its front. A short queue never comes to that.
 *
 * Jobs arrive *unsorted*, whoever sends them. Once they pile up, a worker sorts them into *lanes* by kind and language,
 * under the time when each is due. A job may fall due later than its lane says, so the worker works out the front's true
 * order (contract/job/turns.ts), and sorts again if a job further back could come first.
 *
 * Only an account's first job enters a lane. Its others are *parked*, and each one that starts releases the next.
 * Otherwise every turn would put all their times out of date.
 *
 * All this lives in two columns that pg-boss indexes, keeps through retries, and does not act on for our queue:
 * `priority` says where a job is, and `singleton_key` holds its lane and time.
 */
import { jobKinds, jobQueue } from '#contract/job/queue.ts';
import { describedSql } from '#contract/job/turns.ts';
import { optionalLanguages } from '#contract/language/languages.ts';
import { Prisma } from '../generated/client.ts';

const { raw, sql } = Prisma;

const priorities = { unsorted: 0, inLane: -1, parked: -2 };
const isWaiting = `name = '${jobQueue}' and state < 'active'`;
const columns = `id, state = 'active' as "inHand", created_on as "queuedAt"`;

/** The languages that all workers have share a lane. */
const lanes = jobKinds.flatMap((kind) =>
  ['common', ...optionalLanguages].map((language) => `('${kind}:${language}:', ${kind === 'run'}, '${language}')`),
);
/** Of a row of `describedSql`. */
const lane = `case when "isRun" then 'run:' else 'submission:' end
  || case when language = any('{${optionalLanguages.join()}}') then language else 'common' end || ':'`;
/** The lane in which that row's account parks jobs of the same kind and language. */
export const ownLane = `account || ':' || ${lane}`;

/** Microseconds since 1970, in a fixed number of digits, which every collation orders alike. */
const digits = 16;
const keyOf = (time: string): string => `lpad((extract(epoch from ${time}) * 1000000)::bigint::text, ${digits}, '0')`;

/** As a parameter, `count` makes PostgreSQL walk the index in order, even if it expects fewer rows than that. */
const firstIn = (name: Prisma.Sql, count: number): Prisma.Sql => sql`
  select ${raw(`${columns}, right(singleton_key, ${digits})`)} as key from pgboss.job
  where ${raw(isWaiting)}
    and singleton_key between ${name} || ${raw(`'${'0'.repeat(digits)}'`)} and ${name} || ${raw(`'${'9'.repeat(digits)}'`)}
  order by singleton_key, created_on limit ${count}`;

const eachLane = raw(`(values ${lanes.join(', ')}) as lane (prefix, "isRun", language)`);
const firstInLane = (depth: number): Prisma.Sql => firstIn(sql`prefix`, depth);

/** Spelt so that it matches the index from which pg-boss fetches. */
const unsorted = raw(`
  select ${columns} from pgboss.job where ${isWaiting} and not blocked and priority >= ${priorities.unsorted}
  order by priority desc, created_on`);

/**
 * The jobs in hand, and the first `depth` of each lane and of the unsorted ones, for `turnsSql`. `hidesMore` marks the
 * last of each, if more may lie behind it. `isRun` and `language` describe a job's lane.
 */
export const frontJobs = (depth: number): Prisma.Sql => sql`
  select job.*, "isRun", language from ${eachLane},
    lateral (select *, row_number() over () = ${depth}::int as "hidesMore" from (${firstInLane(depth)}) as first) as job
  union all
  select *, '0', row_number() over () = ${depth}::int, null, null from (${unsorted} limit ${depth}) as first
  union all
  select ${raw(`${columns}, null, false, null, null from pgboss.job where name = '${jobQueue}'`)} and state = 'active'`;

/** Whether `line`, a row of `turnsSql`, is due before all the jobs that lie behind `edge`, a row of `frontJobs`. */
export const isBeforeEdge = raw(`(${keyOf('line."dueAt"')}, line."queuedAt") <= (edge.key, edge."queuedAt")`);

/** About a second's work. */
const sortedAtOnceMax = 10_000;
/** A job's new priority and key. For a join, PostgreSQL might read the whole queue. */
const place = '(select places from sorted)->id::text';

/** The jobs of `front` whose time is out of date, or whose account has another in the same lane. */
const misplaced = raw(`
  select id from (
    select *, count(*) over (partition by ${ownLane}) as jobs from (${describedSql('select * from front')}) as job
  ) as job where jobs > 1 or key <> ${keyOf('"dueAt"')}`);

const sortingLock = `hashtextextended('sorting jobs', 0)`;
/** If another worker is sorting, this waits for it to finish, and is then false. */
const isAlone = raw(`(select case when pg_try_advisory_xact_lock(${sortingLock}) then true
  else pg_advisory_xact_lock_shared(${sortingLock}) is null end)`);

/**
 * Sorts the unsorted jobs, and the misplaced among the first `depth` of each lane. It locks no others, because workers
 * pass over a locked job.
 */
export const sortingJobs = (depth: number): Prisma.Sql => sql`
  with front as (select job.* from ${eachLane}, lateral (${firstInLane(depth)}) as job),
  locked as materialized (
    select * from (
      select * from (${unsorted} limit ${sortedAtOnceMax} for update skip locked) as job
      union all
      select job.* from (${misplaced}) as misplaced, lateral (
        select ${raw(columns)} from pgboss.job where ${raw(isWaiting)} and id = misplaced.id for update skip locked) as job
    ) as job where ${isAlone}
  ) ${raw(`, ranked as (
    select *, row_number() over (partition by ${ownLane} order by "ownDueAt", id) = 1 as "isFirst"
    from (${describedSql('select * from locked')}) as job
  ), sorted as (
    select array_agg(id) as ids, jsonb_object_agg(id, case
      when "isFirst" then jsonb_build_array(${priorities.inLane}, ${lane} || ${keyOf('"dueAt"')})
      else jsonb_build_array(${priorities.parked}, ${ownLane} || ${keyOf('"ownDueAt"')}) end) as places
    from ranked
  )
  update pgboss.job set priority = (${place}->>0)::int, singleton_key = ${place}->>1
  where name = '${jobQueue}' and id = any((select ids from sorted)::uuid[])`)}`;

/** The key is left empty rather than null, which tells `lockingJob` that more may be parked behind the job. */
const releasing = raw(
  `update pgboss.job set priority = ${priorities.unsorted}, singleton_key = '' where name = '${jobQueue}'`,
);

/** Releases the first job that is parked in an `ownLane`. */
export const releasingNext = (name: string): Prisma.Sql => sql`
  ${releasing} and id = (select id from (${firstIn(sql`${name}::text`, 1)} for update skip locked) as next)`;

const onceSorted = `select ${columns}, priority from pgboss.job where ${isWaiting} and singleton_key is not null`;

/** Releases parked jobs that have none ahead to do so, because that was swept, or taken by an older release. */
export const releasingStranded = sql`${releasing} ${raw(`and id = any(array(
  select id from (
    select distinct on (${ownLane}) id, priority from (${describedSql(onceSorted)}) as job
    order by ${ownLane}, "ownDueAt", id
  ) as first where priority = ${priorities.parked}))`)}`;
