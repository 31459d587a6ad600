/**
 * Keeps a long queue in order, so that a worker reads only its front. A short queue never comes to that.
 *
 * Jobs arrive *unsorted*, whoever sends them. Once they pile up, a worker sorts them into *lanes* by group, kind and
 * language, under the time when each is due. A job may fall due later than its lane says, so the worker works out the
 * front's true order (domain/work/queue/shares.ts), and sorts again if a job further back could come first.
 *
 * Only an account's first job enters a lane. Its others are *parked*, and each one that starts releases the next.
 * Otherwise every turn would put all their times out of date.
 *
 * All this lives in two columns that pg-boss indexes, keeps through retries, and does not act on for our queue:
 * `priority` says whether a job is sorted and an exam's, and `singleton_key` holds its lane and time.
 */
import { examPrefix, jobQueue } from '#contract/job/queue.ts';
import { optionalLanguages } from '#contract/language/languages.ts';
import { Prisma } from '../generated/client.ts';

const { raw, sql } = Prisma;

/** `describedSql` in domain/work/queue/turns.ts, which knows each job's owner, group and due time. */
type Describe = (jobs: string) => string;

/** An earlier release sorted jobs under -1 and -2, into lanes without groups. Those count as unsorted. */
const priorities = { unsorted: 0, unsortedMin: -2, cohort: -3, exam: -4 };
const isWaiting = `name = '${jobQueue}' and state < 'active'`;
const columns = `id, state = 'active' as "inHand", created_on as "queuedAt", started_on as "startedAt"`;

/** For a row of `describedSql`. The languages that all workers have share a lane. */
const kindAndLanguage = `case when "isRun" then ':run:' else ':submission:' end
  || case when language = any('{${optionalLanguages.join()}}') then language else 'common' end || ':'`;
const lane = `'lane:' || "group" || ${kindAndLanguage}`;
/** Where that row's account parks similar jobs. It names no cohort, because a learner may join one meanwhile. */
export const ownLane = `account || case when "isExam" then ':exam' else ':cohort' end || ${kindAndLanguage}`;

/** Microseconds since 1970, in a fixed number of digits, which every collation orders alike. */
const digits = 16;
const firstKey = `'${'0'.repeat(digits)}'`;
const lastKey = `'${'9'.repeat(digits)}'`;
const keyOf = (time: string): string => `lpad((extract(epoch from ${time}) * 1000000)::bigint::text, ${digits}, '0')`;

/** As a parameter, `count` makes PostgreSQL walk the index in order, even if it expects fewer rows than that. */
const firstIn = (name: Prisma.Sql, count: number): Prisma.Sql => sql`
  select ${raw(`${columns}, right(singleton_key, ${digits})`)} as key from pgboss.job
  where ${raw(isWaiting)} and singleton_key between ${name} || ${raw(firstKey)} and ${name} || ${raw(lastKey)}
  order by singleton_key, created_on limit ${count}`;

/** `lanf` sorts after every lane's name. */
const laneAfter = (key: string): string => `(
  select left(singleton_key, -${digits}) from pgboss.job
  where ${isWaiting} and singleton_key > ${key} and singleton_key < 'lanf' order by singleton_key limit 1)`;

/** The lanes that hold jobs, each with its `prefix`, `group`, `isExam`, `isRun` and `language`. It reads one job per lane. */
export const lanesSql = `
  with recursive found (prefix) as (
    select ${laneAfter(`'lane:'`)}
    union all select ${laneAfter(`prefix || ${lastKey}`)} from found where prefix is not null)
  select prefix, split_part(prefix, ':', 2) as "group", starts_with(prefix, 'lane:${examPrefix}') as "isExam",
    split_part(prefix, ':', 3) = 'run' as "isRun", split_part(prefix, ':', 4) as language
  from found where prefix is not null`;

/** Spelt so that it matches the index from which pg-boss fetches. */
const withPriority = (condition: string): string => `
  select ${columns} from pgboss.job where ${isWaiting} and not blocked and priority ${condition}
  order by priority desc, created_on`;
const unsorted = raw(withPriority(`>= ${priorities.unsortedMin}`));

export const jobsInHand = `select ${columns} from pgboss.job where name = '${jobQueue}' and state = 'active'`;

/**
 * The first `depth` unsorted jobs, and as many from each lane of the query `lanes`, with its `prefix`. `hidesMore`
 * marks the last of each, if more may lie behind it. As many of the oldest sorted exam jobs come too, unless their
 * language is `lacked`, so a job may appear twice. The very oldest decides whether a cohort's job may pass, and the
 * parked ones keep a worker from turning to homework while others take the jobs ahead of them.
 */
export const frontJobs = (lanes: string, lacked: string, depth: number): Prisma.Sql => sql`
  select job.*, prefix from (${raw(lanes)}) as lane, lateral (
    select *, row_number() over () = ${depth}::int as "hidesMore" from (${firstIn(sql`prefix`, depth)}) as first) as job
  union all
  select *, null, row_number() over () = ${depth}::int, null from (${unsorted} limit ${depth}) as first
  union all
  select *, null, false, null from (
    ${raw(withPriority(`= ${priorities.exam} and split_part(singleton_key, ':', 4) <> all(${lacked})`))} limit ${depth}) as oldest`;

/**
 * Whether `line`, a row of `describedSql`, is due before all the jobs that lie behind `edge`, a row of `frontJobs`. Null
 * if that has no `key`.
 */
export const isBeforeEdge = raw(`(${keyOf('line."dueAt"')}, line."queuedAt") <= (edge.key, edge."queuedAt")`);

/** About a second's work. */
const sortedAtOnceMax = 10_000;
/** A job's new priority and key. For a join, PostgreSQL might read the whole queue. */
const place = '(select places from sorted)->id::text';

/** The jobs of `front` whose group or time is out of date, or whose account has another in the same lane. */
const misplaced = (describe: Describe): string => `
  select id from (
    select *, count(*) over (partition by ${ownLane}) as jobs from (${describe('select * from front')}) as job
  ) as job where jobs > 1 or prefix <> ${lane} or key <> ${keyOf('"dueAt"')}`;

const sortingLock = `hashtextextended('sorting jobs', 0)`;
/** If another worker is sorting, this waits for it to finish, and is then false. */
const isAlone = raw(`(select case when pg_try_advisory_xact_lock(${sortingLock}) then true
  else pg_advisory_xact_lock_shared(${sortingLock}) is null end)`);

/**
 * Sorts the unsorted jobs, and the misplaced among the first `depth` of each lane. It locks no others, because workers
 * pass over a locked job.
 */
export const sortingJobs = (describe: Describe, depth: number): Prisma.Sql => sql`
  with front as (select job.*, prefix from (${raw(lanesSql)}) as lane, lateral (${firstIn(sql`prefix`, depth)}) as job),
  locked as materialized (
    select * from (
      select * from (${unsorted} limit ${sortedAtOnceMax} for update skip locked) as job
      union all
      select job.* from (${raw(misplaced(describe))}) as misplaced, lateral (
        select ${raw(columns)} from pgboss.job where ${raw(isWaiting)} and id = misplaced.id for update skip locked) as job
    ) as job where ${isAlone}
  ) ${raw(`, ranked as (
    select *, row_number() over (partition by ${ownLane} order by "ownDueAt", id) = 1 as "isFirst"
    from (${describe('select * from locked')}) as job
  ), sorted as (
    select array_agg(id) as ids, jsonb_object_agg(id, jsonb_build_array(
      case when "isExam" then ${priorities.exam} else ${priorities.cohort} end,
      case when "isFirst" then ${lane} || ${keyOf('"dueAt"')} else ${ownLane} || ${keyOf('"ownDueAt"')} end)) as places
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

const onceSorted = `
  select ${columns}, priority < ${priorities.unsortedMin} and not starts_with(singleton_key, 'lane:') as "isParked"
  from pgboss.job where ${isWaiting} and singleton_key is not null`;

/** Releases parked jobs that have none ahead to do so, because that was swept, or taken by an older release. */
export const releasingStranded = (describe: Describe): Prisma.Sql =>
  sql`${releasing} ${raw(`and id = any(array(
  select id from (
    select distinct on (${ownLane}) id, "isParked" from (${describe(onceSorted)}) as job
    order by ${ownLane}, "ownDueAt", id
  ) as first where "isParked"))`)}`;
