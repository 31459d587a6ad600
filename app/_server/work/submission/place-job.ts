/** Decides which attempt receives a submission or a run, and whether that attempt still takes it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { SubmitAnswer } from '#contract/job/submit.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { inTime } from '#domain/attempt/state.ts';
import { isResit, starterTest } from '#domain/attempt/untouched.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { listDueHidings, nearWindows, type NearWindows } from '#domain/work/access/read-hidings.ts';
import { attemptForWork, attemptLock, lockAttempt, type Opened } from '#domain/work/attempt/open.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { isOffered, notOfferedWords } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { quotaRefusal } from '#server/requests/limit/quota.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { closedByExam } from '#server/requests/session/caller.ts';
import { dueRefusal, seatRefusal } from '../attempt/exam-refusals.ts';
import { mayUseLanguage } from '../attempt/policy.ts';
import { openAttemptFor, writeJob, type NewJob } from './write-job.ts';

type Transaction = Prisma.TransactionClient;

type Meant = Pick<Attempt, 'id' | 'deadlineAt' | 'endedAt' | 'examCohortId' | 'sitting'>;

/** `believed` is the attempt that the page thinks is open. */
export async function placeJob(actor: Actor, kata: Kata, job: NewJob, believed?: string): Promise<SubmitAnswer> {
  const { language, createdAt } = job;
  const { meant, near } = await selectMeant(job, believed);
  if (actor.seat && actor.seat.attempt !== meant?.id) return closedByExam;
  // An exam's page never falls back on practice, however late it is.
  const exam = meant?.examCohortId && (believed !== undefined || arrivedDuring(meant, createdAt)) ? meant : null;
  const usable = mayUseKata(kata);
  if (!exam?.sitting && usable.kind === 'denied') return stillInEditor(usable.message);
  const isAnyDue = !exam?.sitting && (await listDueHidings(asViewer(actor), near)).length > 0;
  const closed = isAnyDue ? await dueRefusal(database(), job, createdAt) : null;
  if (closed !== null) return closed;

  const open = meant?.endedAt === null ? meant : null;
  // A running clock cannot wait for the language to come back, so that submission is dated now and judged then.
  if (!isOffered(actor, language) && !(job.kind === 'submission' && (exam ?? open)?.deadlineAt))
    return stillInEditor(notOfferedWords(language));
  const lock = attemptLock(actor.id, meant?.id);
  // Nearly all work goes into the open attempt that its page knows, which needs no transaction.
  if (open !== null && exam === null && !isNearDeadline(open, createdAt)) {
    const accepted = await waitingFor(lock, () => writeJob(database(), job, openAttemptFor(job, open.id)));
    if (accepted !== null) return accepted;
  }

  const refusal = await quotaRefusal(database(), actor.id, createdAt);
  if (refusal !== null) return refused(refusal);
  const write = async (transaction: Transaction): Promise<SubmitAnswer> => {
    const opened = exam
      ? await lockExam(transaction, actor, kata, job, exam.id)
      : await lockOrdinary(transaction, kata, job, believed);
    if (opened.kind === 'refused') return opened;
    const { attempt } = opened;
    const isStarter = isResit(attempt) && (await starterTest(transaction, attempt, language))(job.source);
    const placed = job.kind === 'submission' ? { ...job, isStarter } : job;
    return (await writeJob(transaction, placed, Prisma.sql`select ${attempt.id}::uuid as id`))!;
  };
  return waitingFor(lock, () => database().$transaction(write));
}

/** The `believed` attempt, or else the newest. The same statement finds out whether an exam may be due. */
async function selectMeant(
  { accountId, kata }: NewJob,
  believed: string | undefined,
): Promise<{ meant: Meant | null; near: NearWindows }> {
  const [row] = await database().$queryRaw<[(Meant | { id: null }) & { near: NearWindows }]>`
    select * from (select ${nearWindows(accountId)} as near) as exams left join (
      select id, "deadlineAt", "endedAt", "examCohortId", sitting from "Attempt"
      where "accountId" = ${accountId}::uuid and kata = ${kata} and id = coalesce(${believed ?? null}::uuid, id)
      order by number desc limit 1) as meant on true`;
  return { meant: row.id === null ? null : row, near: row.near };
}

const stillInEditor = (reason: string): Refused => refused(`${reason} Your code is still in the editor.`);

/** Such work takes the attempt's lock first. Otherwise the deadline could overtake it, and submit the same text. */
const isNearDeadline = ({ deadlineAt }: Meant, at: Date): boolean =>
  deadlineAt !== null && deadlineAt.getTime() - at.getTime() < 15_000;

/** Whether the attempt had yet to end at `at`. One that ended at its deadline also had its grace. */
function arrivedDuring(attempt: Meant, at: Date): boolean {
  const { endedAt, deadlineAt } = attempt;
  if (endedAt === null) return true;
  return endedAt.getTime() === deadlineAt?.getTime() ? inTime(attempt, at) : at < endedAt;
}

/** An exam has no overtime. It takes the work that arrived in time, even if it has ended since. */
async function lockExam(transaction: Transaction, actor: Actor, kata: Kata, job: NewJob, id: string): Promise<Opened> {
  const attempt = await lockAttempt(transaction, actor.id, id);
  if (attempt === null) return refused(missing.attempt);
  const refusal = seatRefusal(actor, attempt);
  if (refusal !== null) return refusal;
  if (!inTime(attempt, job.createdAt) || !arrivedDuring(attempt, job.createdAt))
    return refused('Your exam has ended, so it takes no more code. The work that you saved in time stands.');
  const decision = mayUseLanguage(await readLanguages(transaction, attempt, kata), job.language);
  return decision.kind === 'denied' ? refused(decision.message) : { kind: 'open', attempt };
}

async function lockOrdinary(transaction: Transaction, kata: Kata, job: NewJob, believed?: string): Promise<Opened> {
  const opened = await attemptForWork(transaction, job.accountId, kata, job.createdAt);
  if (opened.kind === 'refused') return stillInEditor(opened.message);
  const { id, deadlineAt, examCohortId } = opened.attempt;
  // Work from a page that does not know about the timed attempt must not count for it, least of all from memory.
  const isUnknown = examCohortId !== null || (believed !== undefined && believed !== id && deadlineAt !== null);
  return isUnknown ? stillInEditor('A new timed attempt was started elsewhere, so nothing was submitted.') : opened;
}
