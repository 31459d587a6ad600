/** Accepts code from outside the site's editor. It only ever joins a practice attempt. */
import { randomUUID } from 'node:crypto';
import type { Kata } from '#content/kata-definition/kata.ts';
import { type Practice, sourceTooLarge } from '#contract/api/submissions.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { byteLength } from '#contract/text/codec.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { now } from '#domain/clock.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { mayOpenAttempt, mayPractise } from '#domain/work/access/kata-locks.ts';
import { listMemberships, ownCourses } from '#domain/work/access/own-courses.ts';
import { lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import { selectQuota } from '#domain/work/attempt/quota.ts';
import { acceptInLockedAttempt, selectFirstWithKey } from '#domain/work/submission/accept.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { isOffered, notOfferedWords } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { quotaExceeded } from '#server/requests/limit/quota.ts';
import { maySubmit } from '#server/work/submission/policy.ts';
import { failure, failureOfLimit, type Handler, tryLater } from './handler.ts';
import { requireNamedKata } from './named-kata.ts';
import { submissionUrl } from './submissions.ts';

type Transaction = Prisma.TransactionClient;

const receipt = ({ id, attempt }: { id: string; attempt: string }) => ({ id, attempt, url: submissionUrl(id) });

export const submitPractice: Handler<'submitPractice'> = async ({ actor }, sent) => {
  const { language, source } = sent;
  const kata = await requireNamedKata(actor, sent.kata);
  if (kata instanceof Response) return kata;
  const practice = { ...sent, kata: kata.slug };
  // Answer a repeat first: its code is already submitted, so no check may refuse it.
  const repeated = await answerRepeat(database(), actor.id, practice);
  if (repeated !== null) return repeated;
  const use = mayUseKata(kata);
  if (use.kind === 'denied') return failure('locked', use.message);
  const decision = maySubmit(kata, language);
  if (decision.kind === 'denied') return failure('not-offered', decision.message);
  if (!isOffered(actor, language)) return failure('not-offered', notOfferedWords(language));
  if (byteLength(source) > sourceLimitBytes) return failure('too-large', sourceTooLarge);
  const tooMany = await failureOfLimit(limits.submissions, actor.id, 'submissions');
  if (tooMany !== null) return tooMany;
  const quota = await selectQuota(asViewer(actor), now());
  if (quota.kind === 'used-up') return tryLater('over-quota', quotaExceeded, quota.renewsInMs);
  return database().$transaction((transaction) => write(transaction, actor.id, kata, practice));
};

/** Every start takes the same lock, so no timed attempt can begin between the check and the write. */
async function write(transaction: Transaction, accountId: string, kata: Kata, practice: Practice) {
  const { language, source, idempotencyKey: requestKey = randomUUID() } = practice;
  const newest = await lockNewest(transaction, accountId, kata.slug);
  // The first request may have held the lock until now.
  const repeated = await answerRepeat(transaction, accountId, practice);
  if (repeated !== null) return repeated;
  const attempt = await practiceAttempt(transaction, accountId, kata, newest);
  if (attempt instanceof Response) return attempt;
  const work = { accountId, kata: kata.slug, language, source, createdAt: now() };
  const job = { ...work, kind: 'submission', unsavedMs: 0, requestKey } as const;
  return receipt(await acceptInLockedAttempt(transaction, job, attempt));
}

/** Unlike a page's work, it never joins an expired attempt as overtime, and a lock stops even open practice. */
async function practiceAttempt(
  transaction: Transaction,
  accountId: string,
  kata: Kata,
  newest: Attempt | null,
): Promise<Attempt | Response> {
  const at = now();
  if (newest === null || newest.endedAt !== null) {
    const opened = await openAttempt(transaction, { accountId, kata, mode: 'practice', incident: null, at }, newest);
    return opened.kind === 'open' ? opened.attempt : failure('locked', opened.message);
  }
  if (newest.mode !== 'practice')
    return failure(
      'attempt-open',
      `Your ${modeOf(newest.mode)} attempt at “${kata.title}” is open, so nothing was submitted. Finish it on the site first.`,
    );
  const courses = ownCourses(await listMemberships(asViewer({ id: accountId }, transaction)));
  // No own kata has a lock, and a withdrawal stops only new attempts.
  const decision = kata.own
    ? mayPractise(courses, kata.slug, at.getTime())
    : mayOpenAttempt(courses, kata, at.getTime());
  return decision.kind === 'allowed' ? newest : failure('locked', decision.message);
}

/** Null unless the account has already submitted to this kata with this key. */
async function answerRepeat(transaction: Transaction, accountId: string, practice: Practice) {
  const { kata, language, source, idempotencyKey: requestKey } = practice;
  if (requestKey === undefined) return null;
  const first = await selectFirstWithKey(transaction, { accountId, kata, language, source, requestKey });
  if (first === null) return null;
  return first.isSameCode
    ? receipt(first)
    : failure('key-reused', 'You have already sent other code with this key. Use a new key for each submission.');
}
