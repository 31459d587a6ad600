/** Writes a submission or a run together with its job, in one statement, so that neither exists without the other. */
import { randomUUID } from 'node:crypto';
import type { SubmitAnswer } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { ReplayOrder } from '#contract/verdict/replay.ts';
import { hasQuotaLeft } from '#domain/work/attempt/quota.ts';
import { keepingRun } from '#domain/work/attempt/spare-drafts.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { queueingJob } from '#prisma/queue/writes.ts';

export interface Work {
  accountId: string;
  kata: string;
  language: Language;
  source: string;
  /** The time of the request's arrival. */
  createdAt: Date;
}

export type NewJob = Work &
  (
    | { kind: 'run'; order?: ReplayOrder }
    | { kind: 'submission'; unsavedMs: number; requestKey?: string; isStarter?: boolean }
  );

/**
 * A query for the learner's open attempt, which finds nothing if it is an exam's or not the `believed` one, or if the
 * quota is used up. The lock waits for a transaction that is ending the attempt, and then checks the row again.
 */
export const openAttemptFor = (work: Work, believed: string | undefined, also = Prisma.sql`true`): Prisma.Sql =>
  Prisma.sql`
    select id from "Attempt" as own
    where "accountId" = ${work.accountId}::uuid and kata = ${work.kata} and "endedAt" is null and "examCohortId" is null
      and id = coalesce(${believed ?? null}::uuid, id) and ${hasQuotaLeft(work.accountId, work.createdAt)} and ${also}
    for update of own`;

/**
 * `attempt` is a query for the id of the attempt that receives the work, and `counting` a statement that may read it.
 * If either returns no row, the job is not written.
 */
export async function writeJob(
  database: Prisma.TransactionClient,
  job: NewJob,
  attempt: Prisma.Sql,
  counting: Prisma.Sql = Prisma.sql`select`,
): Promise<Extract<SubmitAnswer, { kind: 'accepted' }> | null> {
  const id = timeOrderedId();
  // A replay follows a run of the same code.
  const isOwnRun = job.kind === 'run' && !job.order;
  const [row] = await database.$queryRaw<{ id: string }[]>`
    with attempt as (${attempt}), counted as (${counting}),
      made as (${inserting(id, job)} from attempt, counted returning id),
      kept as (${isOwnRun ? keepingRun(Prisma.sql`select attempt.id from attempt, made`, job) : Prisma.sql`select`}),
      sent as (${queueingJob({ kind: job.kind, id }, Prisma.sql`made`)})
    select attempt.id from attempt, sent`;
  return row === undefined ? null : { kind: 'accepted', id, attempt: row.id };
}

function inserting(id: string, job: NewJob): Prisma.Sql {
  const columns = Prisma.sql`id, "accountId", kata, language, source, "createdAt"`;
  const values = Prisma.sql`${id}::uuid, ${job.accountId}::uuid, ${job.kata}::text, ${job.language}::text,
    ${encodeText(job.source)}::bytea, ${job.createdAt}::timestamptz`;
  return job.kind === 'run'
    ? Prisma.sql`insert into "Run" (${columns}, report) select ${values}, ${job.order ? JSON.stringify(job.order) : null}::jsonb`
    : Prisma.sql`insert into "Submission" (${columns}, "attemptId", "unsavedMs", "requestKey", "isStarter")
        select ${values}, attempt.id, ${job.unsavedMs}::int, ${job.requestKey ?? null}::uuid,
          ${job.isStarter ?? false}::boolean`;
}

/** A version 7 UUID (RFC 9562), as Prisma gives other rows. Node.js 24 has its own only in later releases. */
function timeOrderedId(): string {
  const time = Date.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}
