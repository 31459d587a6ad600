/** Decides whether a submission or a run is accepted, and which attempt receives it. */
import { z } from 'zod';
import type { Kata } from '#content/kata-definition/kata.ts';
import { unsavedMsSchema } from '#contract/attempt/draft.ts';
import type { Job } from '#contract/job/queue.ts';
import type { SubmitAnswer } from '#contract/job/submit.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageTraits, languageSchema } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import { replayChoiceSchema } from '#contract/verdict/replay.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { inTime } from '#domain/attempt/state.ts';
import { isResit, starterTest } from '#domain/attempt/untouched.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { listDueHidings, nearWindows } from '#domain/work/access/read-hidings.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { attemptForWork, attemptLock, lockAttempt, type Opened } from '#domain/work/attempt/open.ts';
import {
  acceptInLockedAttempt,
  acceptInOpenAttempt,
  selectMeantAttempt,
  type MeantAttempt,
  type NewJob,
} from '#domain/work/submission/accept.ts';
import { selectOptionalReplayOrder } from '#domain/work/submission/list.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { isOffered, notOfferedWords } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { countingTry } from '#server/requests/limit/limiter.ts';
import { runsLimit } from '#server/requests/limit/limits.ts';
import { quotaRefusal } from '#server/requests/limit/quota.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { callerOf, closedByExam, type Caller } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { dueRefusal, mayUseLanguage, seatRefusal } from '../attempt/policy.ts';
import { maySubmit } from './policy.ts';

const jobRequestSchema = z.object({
  kata: z.string().max(100),
  language: languageSchema,
  source: z.string(),
  /**
   * The attempt that the page thinks is open. If it has ended and practice is open, the work goes into the practice
   * attempt, unless it was meant for an exam.
   */
  attempt: z.uuid().optional(),
  unsavedMs: unsavedMsSchema,
  /** Makes a run play this counterexample instead of the visible scenario. A submission ignores it. */
  replay: replayChoiceSchema.optional(),
});
export type JobRequest = z.input<typeof jobRequestSchema>;
type Solution = z.output<typeof jobRequestSchema>;
type Transaction = Prisma.TransactionClient;

/**
 * Queues `given`, which may be anything, as the actor's submission or run. The deadline applies to `createdAt`, the
 * moment the request arrived.
 */
export function submitJob(
  kind: Job['kind'],
  actor: Caller,
  given: unknown,
  createdAt: Date = now(),
): Promise<SubmitAnswer> {
  return answerJson(
    {
      schema: jobRequestSchema,
      invalid: 'Invalid submission.',
      find: { subject: (actor, { kata }) => selectKata(actor, kata), orSay: missing.kata },
      may: (_actor, input, kata) => maySubmitSource(kata, input),
      limit: kind === 'submission' ? 'submissions' : 'runs',
      act: (actor, input, kata) => createJob(actor, input, { kind, kata, createdAt }),
    },
    actor,
    given,
  );
}

/** `submitJob` for the owner of a session, which may have ended. */
export async function submitJobFrom(
  session: Session,
  kind: Job['kind'],
  given: unknown,
  createdAt: Date,
): Promise<SubmitAnswer> {
  const accepted = kind === 'run' ? await quickRun(session, given, createdAt) : null;
  return accepted ?? submitJob(kind, await callerOf(session, 'seated'), given, createdAt);
}

/**
 * The usual run, in one statement that also checks the session and the limit. It refuses nothing: after null,
 * `submitJob` decides, as it does for every run in or near an exam, or on an own kata.
 */
async function quickRun(session: Session, given: unknown, createdAt: Date): Promise<SubmitAnswer | null> {
  const { accountId } = session;
  const input = jobRequestSchema.safeParse(given).data;
  if (input === undefined || input.replay) return null;
  const kata = publicKatas.find(input.kata);
  if (kata === undefined || maySubmitSource(kata, input).kind === 'denied') return null;
  const { language, source, attempt: believed } = input;
  const run = { kind: 'run', accountId, kata: kata.slug, language, source, createdAt } as const;
  const counting = countingTry(runsLimit, accountId, Prisma.sql`attempt`);
  const isUsual = Prisma.sql`${sessionHolds(session)} and ${nearWindows(accountId)} is null`;
  const also = languageTraits[language].optional
    ? Prisma.sql`${isUsual} and exists (select from "AddedLanguage" where language = ${language})`
    : isUsual;
  const accept = () => acceptInOpenAttempt(database(), run, { believed, also, counting });
  return waitingFor(attemptLock(accountId, believed), accept);
}

function maySubmitSource(kata: Kata, { language, source }: Solution): Decision {
  const decision = maySubmit(kata, language);
  if (decision.kind === 'denied') return decision;
  if (encodeText(source).byteLength <= sourceLimitBytes) return allowed;
  // The judge would only reject it, and we would store it for ever.
  return denied(
    `Your code is over the ${sourceLimitBytes / 1024} KiB limit and wasn’t submitted. It’s still in the editor.`,
  );
}

async function createJob(
  actor: Actor,
  { language, source, attempt: believed, unsavedMs, replay }: Solution,
  { kind, kata, createdAt }: { kind: Job['kind']; kata: Kata; createdAt: Date },
): Promise<SubmitAnswer> {
  const order =
    kind === 'run' && replay ? await selectOptionalReplayOrder(asViewer(actor), kata.slug, replay) : undefined;
  if (order === null) return refused('That counterexample isn’t available. Submit your code to get a new one.');
  const work = { accountId: actor.id, kata: kata.slug, language, source, createdAt };
  const job: NewJob = kind === 'run' ? { ...work, kind, order } : { ...work, kind, unsavedMs };
  return placeJob(actor, kata, job, believed);
}

/** `believed` is the attempt that the page thinks is open. */
async function placeJob(actor: Actor, kata: Kata, job: NewJob, believed?: string): Promise<SubmitAnswer> {
  const { language, createdAt } = job;
  const viewer = asViewer(actor);
  const { meant, near } = await selectMeantAttempt(viewer, job.kata, believed);
  if (actor.seat && actor.seat.attempt !== meant?.id) return closedByExam;
  // An exam's page never falls back on practice, however late it is.
  const exam = meant?.examCohortId && (believed !== undefined || arrivedDuring(meant, createdAt)) ? meant : null;
  const usable = mayUseKata(kata);
  if (!exam?.sitting && usable.kind === 'denied') return stillInEditor(usable.message);
  const isAnyDue = !exam?.sitting && (await listDueHidings(viewer, near)).length > 0;
  const closed = isAnyDue ? await dueRefusal(database(), job, createdAt) : null;
  if (closed !== null) return closed;

  const open = meant?.endedAt === null ? meant : null;
  // A running clock cannot wait for the language to come back, so that submission is dated now and judged then.
  if (!isOffered(actor, language) && !(job.kind === 'submission' && (exam ?? open)?.deadlineAt))
    return stillInEditor(notOfferedWords(language));
  const lock = attemptLock(actor.id, meant?.id);
  // Nearly all work goes into the open attempt that its page knows, which needs no transaction.
  if (open !== null && exam === null && !isNearDeadline(open, createdAt)) {
    const accepted = await waitingFor(lock, () => acceptInOpenAttempt(database(), job, { believed: open.id }));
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
    return acceptInLockedAttempt(transaction, job.kind === 'submission' ? { ...job, isStarter } : job, attempt);
  };
  return waitingFor(lock, () => database().$transaction(write));
}

const stillInEditor = (reason: string): Refused => refused(`${reason} Your code is still in the editor.`);

/** Such work takes the attempt's lock first. Otherwise the deadline could overtake it, and submit the same text. */
const isNearDeadline = ({ deadlineAt }: MeantAttempt, at: Date): boolean =>
  deadlineAt !== null && deadlineAt.getTime() - at.getTime() < 15_000;

/** Whether the attempt had yet to end at `at`. One that ended at its deadline also had its grace. */
function arrivedDuring(attempt: MeantAttempt, at: Date): boolean {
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
