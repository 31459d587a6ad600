/** Writes a submission or a run together with its job, in one statement, so that neither exists without the other. */
import { randomUUID } from 'node:crypto';
import type { SubmitAnswer } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';
import type { ReplayOrder } from '#contract/verdict/replay.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { queueingJob } from '#prisma/queue/writes.ts';
import { nearWindows, type NearWindows } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { hasQuotaLeft } from '../attempt/quota.ts';
import { keepingRun } from '../attempt/spare-drafts.ts';

const { sql } = Prisma;

type Transaction = Prisma.TransactionClient;
type Accepted = Extract<SubmitAnswer, { kind: 'accepted' }>;

export type NewJob = {
  accountId: string;
  kata: string;
  language: Language;
  source: string;
  /** The time of the request's arrival. */
  createdAt: Date;
} & (
  | { kind: 'run'; order?: ReplayOrder }
  | { kind: 'submission'; unsavedMs: number; requestKey?: string; isStarter?: boolean }
);

export type MeantAttempt = Pick<Attempt, 'id' | 'deadlineAt' | 'endedAt' | 'examCohortId' | 'sitting'>;

/** The viewer's `believed` attempt, or else their newest. The same statement finds out whether an exam may be due. */
export async function selectMeantAttempt(
  { database, id }: Viewer,
  kata: string,
  believed: string | undefined,
): Promise<{ meant: MeantAttempt | null; near: NearWindows }> {
  const [row] = await database.$queryRaw<[(MeantAttempt | { id: null }) & { near: NearWindows }]>`
    select * from (select ${nearWindows(id)} as near) as exams left join (
      select id, "deadlineAt", "endedAt", "examCohortId", sitting from "Attempt"
      where "accountId" = ${id}::uuid and kata = ${kata} and id = coalesce(${believed ?? null}::uuid, id)
      order by number desc limit 1) as meant on true`;
  return { meant: row.id === null ? null : row, near: row.near };
}

/** Null unless the account has already submitted to the kata with this key. */
export async function selectFirstWithKey(
  transaction: Transaction,
  { language, source, ...where }: Pick<NewJob, 'accountId' | 'kata' | 'language' | 'source'> & { requestKey: string },
): Promise<{ id: string; attempt: string; isSameCode: boolean } | null> {
  const first = await transaction.submission.findFirst({
    where,
    select: { id: true, attemptId: true, language: true, source: true },
  });
  if (first === null) return null;
  const isSameCode = first.language === language && decodeText(first.source) === source.toWellFormed();
  return { id: first.id, attempt: first.attemptId, isSameCode };
}

/** `transaction` holds the attempt's lock. */
export const acceptInLockedAttempt = async (
  transaction: Transaction,
  job: NewJob,
  { id }: Attempt,
): Promise<Accepted> => (await writeJob(transaction, job, sql`select ${id}::uuid as id`))!;

/**
 * Needs no transaction: its lock waits for one that is ending the attempt, and then checks the row again. Null if the
 * open attempt is an exam's or not the `believed` one, if the quota is used up, or if the condition `also` fails or the
 * statement `counting` returns no row. `counting` may read the receiving `attempt`.
 */
export function acceptInOpenAttempt(
  database: Transaction,
  job: NewJob,
  { believed, also = sql`true`, counting }: { believed?: string; also?: Prisma.Sql; counting?: Prisma.Sql },
): Promise<Accepted | null> {
  const attempt = sql`
    select id from "Attempt" as own
    where "accountId" = ${job.accountId}::uuid and kata = ${job.kata} and "endedAt" is null and "examCohortId" is null
      and id = coalesce(${believed ?? null}::uuid, id) and ${hasQuotaLeft(job.accountId, job.createdAt)} and ${also}
    for update of own`;
  return writeJob(database, job, attempt, counting);
}

async function writeJob(database: Transaction, job: NewJob, attempt: Prisma.Sql, counting = sql`select`) {
  const id = timeOrderedId();
  // A replay follows a run of the same code.
  const isOwnRun = job.kind === 'run' && !job.order;
  const [row] = await database.$queryRaw<{ id: string }[]>`
    with attempt as (${attempt}), counted as (${counting}),
      made as (${inserting(id, job)} from attempt, counted returning id),
      kept as (${isOwnRun ? keepingRun(sql`select attempt.id from attempt, made`, job) : sql`select`}),
      sent as (${queueingJob({ kind: job.kind, id }, sql`made`)})
    select attempt.id from attempt, sent`;
  return row === undefined ? null : ({ kind: 'accepted', id, attempt: row.id } as const);
}

function inserting(id: string, job: NewJob): Prisma.Sql {
  const columns = sql`id, "accountId", kata, language, source, "createdAt"`;
  const values = sql`${id}::uuid, ${job.accountId}::uuid, ${job.kata}::text, ${job.language}::text,
    ${encodeText(job.source)}::bytea, ${job.createdAt}::timestamptz`;
  return job.kind === 'run'
    ? sql`insert into "Run" (${columns}, report) select ${values}, ${job.order ? JSON.stringify(job.order) : null}::jsonb`
    : sql`insert into "Submission" (${columns}, "attemptId", "unsavedMs", "requestKey", "isStarter")
        select ${values}, attempt.id, ${job.unsavedMs}::int, ${job.requestKey ?? null}::uuid,
          ${job.isStarter ?? false}::boolean`;
}

/** A version 7 UUID (RFC 9562), as Prisma gives other rows. Node.js 24 has its own only in later releases. */
function timeOrderedId(): string {
  const time = Date.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}
