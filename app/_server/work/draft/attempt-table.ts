/** Stores an attempt's draft as a history of revisions, under a lock on the attempt's row. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { draftSaveSchema } from '#contract/attempt/draft.ts';
import { endOf } from '#domain/attempt/mode.ts';
import { takesWork } from '#domain/attempt/state.ts';
import { lockAttempt, lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { seatRefusal } from '../attempt/exam-refusals.ts';
import { mayStart } from '../attempt/policy.ts';
import { keepRevision } from './revisions.ts';
import { fitIn, isLastInTime, missedExpiry, submitIfMissed } from './slow-save.ts';
import { refused, type DraftTable, type Ended, type Lock, type LockedDraft } from './table.ts';

type Transaction = Prisma.TransactionClient;

/** An attempt's id, or a kata's slug. The first save to a kata opens a practice attempt. */
export type AttemptTarget = { attempt: string } | { kata: string };

/** Refuses another learner's attempt as unknown. An expired attempt accepts overtime saves until a newer one begins. */
export const attemptTable = (target: AttemptTarget): DraftTable => ({
  schema: draftSaveSchema,
  prepare: async (actor) =>
    'attempt' in target
      ? lockById(actor, target.attempt)
      : lockPractice(actor.id, await selectKata(actor, target.kata)),
});

function lockById(actor: Actor, id: string): Lock {
  return async (transaction, savedAt) => {
    const attempt = await lockAttempt(transaction, actor.id, id);
    if (attempt === null) return refused('unknown', missing.attempt);
    const refusal = seatRefusal(actor, attempt);
    return refusal ? refused('locked', refusal.message) : readDraft(transaction, attempt, savedAt);
  };
}

function lockPractice(accountId: string, kata: Kata | undefined): Lock {
  return async (transaction, savedAt) => {
    if (kata === undefined) return refused('unknown', missing.kata);
    const newest = await lockNewest(transaction, accountId, kata.slug);
    // An attempt with a clock was started elsewhere. Text written outside it must not become its draft.
    if (newest !== null && (newest.endedAt === null || missedExpiry(newest, savedAt)) && newest.mode !== 'practice')
      return { kind: 'ended', end: null, endedAt: null, current: newest.id };
    if (newest !== null && takesWork(newest)) return readDraft(transaction, newest, savedAt);
    // Only now, because an open attempt keeps its saves even if the kata has closed since.
    const decision = mayStart(kata, 'practice');
    if (decision.kind === 'denied') return refused(kata.own ? 'locked' : 'not-open', decision.message);
    const opening = { accountId, kata, mode: 'practice', incident: null, at: savedAt } as const;
    const opened = await openAttempt(transaction, opening, newest);
    return opened.kind === 'refused'
      ? refused('locked', opened.message)
      : readDraft(transaction, opened.attempt, savedAt);
  };
}

/** The caller must have read `attempt` after locking its row. */
async function readDraft(transaction: Transaction, attempt: Attempt, savedAt: Date): Promise<LockedDraft | Ended> {
  // An exam has no overtime, but keeps a late draft: it counts if an instructor reopens the attempt.
  const isExpiredExam = attempt.examCohortId !== null && attempt.end === 'expired';
  if (attempt.endedAt !== null && !isExpiredExam && !missedExpiry(attempt, savedAt)) {
    const { accountId, kata } = attempt;
    const newest = await transaction.attempt.findFirstOrThrow({
      where: { accountId, kata },
      orderBy: { number: 'desc' },
    });
    if (newest.id !== attempt.id || !takesWork(attempt)) return ended(attempt, newest);
  }
  const latest = await transaction.draft.findMany({
    where: { attemptId: attempt.id },
    orderBy: { revision: 'desc' },
    take: 2,
  });
  const [last] = latest;
  return {
    kind: 'locked',
    attempt: attempt.id,
    deadlineAt: attempt.deadlineAt,
    last: last ?? null,
    async write(next, newestAlone) {
      await keepRevision(transaction, attempt, latest, next, newestAlone);
      await submitIfMissed(transaction, attempt, savedAt);
    },
    slow: last && {
      isLastInTime: (next, base) => isLastInTime(transaction, attempt, next, base),
      fitIn: (next) => fitIn(transaction, attempt, last, next),
    },
  };
}

/** `newest` is the same learner's newest attempt of the same kata. */
const ended = (attempt: Attempt, newest: Attempt): Ended => ({
  kind: 'ended',
  end: attempt.end && endOf(attempt.end),
  endedAt: attempt.endedAt?.getTime() ?? null,
  current: newest.id !== attempt.id && takesWork(newest) ? newest.id : null,
});
