/**
 * Queries without parameters, to be joined with our own tables. pg-boss's `findJobs` would bring every job into the
 * process, and from another snapshot than their rows.
 */
import { deadJobQueue, jobQueue } from '#contract/job/queue.ts';

/** Only a list of states matches pg-boss's index of unfinished jobs. */
const isUnfinished = `state in ('created', 'retry', 'active')`;

/** `queuedAt` is not the row's own time, or practice that is retried hours later would overtake timed work. */
export const unfinishedJobs = `
  select id, state = 'active' as "inHand", created_on as "queuedAt", started_on as "startedAt"
  from pgboss.job where name = '${jobQueue}' and ${isUnfinished}`;

/** The jobs and dead letters whose worker has stopped renewing their heartbeat. */
export const lapsedJobs = `
  select id from pgboss.job where name in ('${jobQueue}', '${deadJobQueue}') and state = 'active'
    and heartbeat_on + heartbeat_seconds * interval '1s' < now()`;

/** The `id`, as text, of each job that has failed on every try and is yet to get its internal error. */
export const unburiedJobs = `select data->>'id' as id from pgboss.job where name = '${deadJobQueue}' and ${isUnfinished}`;

/** For monitoring, because `getQueueStats` knows nothing of katas. pg-boss keeps these for at least an hour. */
export const finishedJobs = `
  select id, retry_count > 0 as retried, created_on as "queuedAt", started_on as "begunAt", completed_on as "doneAt"
  from pgboss.job where name = '${jobQueue}' and completed_on is not null`;
