/** Ends an attempt, either by submitting its remaining work or by giving up. */
import { z } from 'zod';
import { obstacles } from '#contract/attempt/attempt.ts';
import { attemptState } from '#domain/attempt/state.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { endAttempt, leavesCode, submitRest } from '#domain/work/attempt/end.ts';
import { lockAttempt } from '#domain/work/attempt/open.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { attemptDetail, type AttemptDetail } from './detail.ts';
import { examRefusal } from './exam-refusals.ts';
import { mayEndWithoutArgument, mayGiveUp, type PassAtRisk } from './policy.ts';

type Transaction = Prisma.TransactionClient;

const endSchema = z.object({
  attempt: z.uuid(),
  as: z.enum(['handed-in', 'abandoned']),
  despite: z.enum(obstacles).optional(),
});
export type EndRequest = z.infer<typeof endSchema>;

export type Ended =
  /** `submission` and `writing` are the ids of what this call submitted, or null if nothing was left to submit. */
  { kind: 'ended'; attempt: AttemptDetail; submission: string | null; writing: string | null } | Refused;

/** Ends an open attempt. An attempt that has already ended is returned unchanged, so a second click does no harm. */
export const end = (actor: Caller, given: unknown): Promise<Ended> =>
  answerJson({ schema: endSchema, invalid: 'Invalid request to end an attempt.', act: endNow }, actor, given);

async function endNow(actor: Actor, request: EndRequest): Promise<Ended> {
  const { attempt: id, as } = request;
  const at = now();
  const outcome = await database().$transaction(async (transaction) => {
    const attempt = await lockAttempt(transaction, actor.id, id);
    if (attempt === null) return refused(missing.attempt);
    // Even an ended attempt, because the answer holds its text.
    const refusal = await examRefusal(transaction, actor, attempt, at);
    if (refusal !== null) return refusal;
    const nothing = { kind: 'ended' as const, submission: null, writing: null };
    if (attempt.endedAt !== null) return nothing;
    if (attemptState(attempt, at).kind === 'expiring')
      return refused('Time is up. Your saved work is being submitted.');
    const decision = await mayEnd(transaction, attempt, request, at);
    if (decision.kind === 'denied') return refused(decision.message);
    if (as === 'abandoned') {
      await endAttempt(transaction, id, 'abandoned', at);
      return nothing;
    }
    // An exam can't be repeated, so its learner must shorten code that is too large.
    const despite = attempt.examCohortId === null ? request.despite : undefined;
    const rest = await submitRest(transaction, attempt, { by: 'learner', despite, at, upTo: at });
    if (rest.kind === 'incomplete') return refused(rest.message);
    if (
      publicKatas.find(attempt.kata)?.prose === 'analysis' &&
      (await transaction.writing.count({ where: { attemptId: id } })) === 0
    )
      return refused('There’s nothing to submit yet. Write something first.');
    await endAttempt(transaction, id, 'handed_in', at);
    return { kind: 'ended' as const, submission: rest.submission, writing: rest.writing };
  });
  if (outcome.kind === 'refused') return outcome;
  const row = await database().attempt.findUniqueOrThrow({ where: { id } });
  const attempt = await attemptDetail(row);
  // The end of an exam on an own kata closes its work, and anyone may repeat this call.
  const isClosed = row.contract !== null && (await selectDueExam(asViewer(actor), row.kata)) !== undefined;
  const work = { ...attempt.work, sources: {} };
  return { ...outcome, attempt: isClosed ? { ...attempt, draft: null, work } : attempt };
}

/** Call it under the attempt's lock, which a new submission and a regrade's pass also take. */
async function mayEnd(
  transaction: Transaction,
  attempt: Attempt,
  { as, despite }: EndRequest,
  at: Date,
): Promise<Decision> {
  // A pass in practice is kept however the attempt ends.
  if (attempt.mode === 'practice') return allowed;
  // An exam's points need no argument.
  if (attempt.examCohortId !== null)
    return as === 'handed-in' ? allowed : denied('You can’t give up an exam. Choose Finish to end it.');
  if (as === 'abandoned') return mayGiveUp(await selectPassAtRisk(transaction, attempt));
  const kata = publicKatas.find(attempt.kata);
  if (despite || kata?.prose !== 'argument' || (await hasBegunArgument(transaction, attempt, at))) return allowed;
  return mayEndWithoutArgument(
    await selectPassAtRisk(transaction, attempt),
    await leavesCode(transaction, attempt, kata, at),
  );
}

/** One statement reads both, so a verdict that arrives meanwhile is seen as one or the other. */
async function selectPassAtRisk(transaction: Transaction, { id }: Attempt): Promise<PassAtRisk> {
  const rows = await transaction.submission.findMany({
    where: { attemptId: id, OR: [{ outcome: 'passed' }, { state: { not: 'done' } }, { rejudgeAt: { not: null } }] },
    select: { outcome: true },
  });
  if (rows.length === 0) return null;
  return rows.some(({ outcome }) => outcome === 'passed') ? 'pass' : 'awaited-verdict';
}

/** `submitRest` refuses an argument that is too short, but skips a blank one. */
async function hasBegunArgument(transaction: Transaction, { id }: Attempt, at: Date): Promise<boolean> {
  const draft = await transaction.draft.findFirst({
    where: { attemptId: id, savedAt: { lte: at } },
    orderBy: { revision: 'desc' },
    select: { prose: true },
  });
  const argument = decodeProse(draft?.prose ?? null)?.['argument'];
  return typeof argument === 'string' && argument.trim() !== '';
}
