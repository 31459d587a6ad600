/** What passes between the site and the workers: jobs through pg-boss, and news through NOTIFY. */
import { z } from 'zod';
import { schedulesMax } from '../folder/limits.ts';
import { announcementSchema } from '../teaching/announcements.ts';
import { daySeconds, hourSeconds } from '../time-units.ts';

/** A job judges a submission, which is kept, or runs the visible scenario. */
export const jobKinds = ['submission', 'run'] as const;

/** A job names only its row, and the worker reads the source from the database. The queue's job id is the same `id`. */
export const jobSchema = z.object({ kind: z.enum(jobKinds), id: z.uuid() });
export type Job = z.infer<typeof jobSchema>;

/** The NOTIFY channel that sites and workers both hear. It names a job when that is queued or handed back. */
export const jobChannel = 'judging';

/** A second channel, for news that only open pages need, such as a new draft or a job's start, progress and end. */
export const pagesChannel = 'pages';

/**
 * Sends an array of messages to the pages. Each is a notification of its own, so no batch outgrows NOTIFY's 8,000
 * bytes. The statement writes no row, so PostgreSQL commits it without waiting for the disk.
 */
export const tellingPages = `select count(pg_notify('${pagesChannel}', piece)) from unnest($1::text[]) as piece`;

/**
 * One message on either channel. An attempt's means that it began, got extra time, ended or has a new draft. A
 * writing's means that it was submitted outside an attempt, or reviewed. A cohort's means that someone joined or left,
 * or carries an announcement. A conversation's names its submission. An inspection's means that it has its answer.
 */
export const newsSchema = z.object({
  kind: z.enum([...jobKinds, 'attempt', 'writing', 'cohort', 'conversation', 'inspection']),
  id: z.uuid(),
  /** Present if a new draft is all that happened, so that no listener needs to read. */
  draft: z.object({ revision: z.int(), tab: z.uuid(), savedAt: z.number() }).optional(),
  /** Present if a job's start or progress is all that happened. */
  progress: z.object({ schedules: z.number(), of: z.number() }).optional(),
  /** Present if a cohort's notice or notes changed. */
  announced: announcementSchema.optional(),
});
export type PieceOfNews = z.infer<typeof newsSchema>;

export const jobQueue = 'judging';
/** Receives jobs that no worker could finish. Their verdict becomes an internal error. */
export const deadJobQueue = 'judging-dead';

/** How the name of an exam's group begins. The groups take turns at the judge. */
export const examPrefix = 'exam/';

/**
 * The wait before each further try of a submission that got an internal error: about a day in all. It waits outside
 * the queue, so that its learner can submit again meanwhile.
 */
export const rejudgeWaitsMinutes = [1, 2, 5, 15, 60, 240, 1080];

/**
 * How long a job may wait: 68 years, the most that pg-boss's column holds. By default pg-boss deletes a job after two
 * weeks, and its submission would wait for ever. A job in an optional language waits until a worker has that language.
 */
const retentionSeconds = 2 ** 31 - 1;

/**
 * Options for pg-boss's `createQueue`. The dead-letter queue comes first, because the job queue refers to it.
 *
 * A worker that is killed, frozen or cut off stops renewing its job's heartbeat (10 s is pg-boss's minimum). The job is
 * then retried at once, because waiting gains nothing.
 *
 * `deleteAfterSeconds` is only the earliest time, because pg-boss sweeps once a day.
 */
export const queues = [
  {
    name: deadJobQueue,
    notify: true,
    retentionSeconds,
    retryLimit: 1000,
    retryDelay: 5,
    heartbeatSeconds: 30,
    expireInSeconds: 60,
    deleteAfterSeconds: daySeconds,
  },
  {
    name: jobQueue,
    /**
     * pg-boss's own workers do not take these jobs. worker/jobs/job-slots.ts does, and it listens on `jobChannel`.
     */
    notify: false,
    retentionSeconds,
    deadLetter: deadJobQueue,
    retryLimit: 3,
    retryDelay: 0,
    heartbeatSeconds: 10,
    /**
     * Over twice the CPU time that a job can earn, and thirty times what a ticker needs, so such a job is lost. Each
     * execution of a folder kata earns less than a quarter of a second.
     */
    expireInSeconds: 900 + Math.ceil(schedulesMax / 2),
    deleteAfterSeconds: hourSeconds,
  },
];
