/** Opens an attempt, either on request or implicitly when work arrives outside one. */
import type { Kata } from '../../../content/kata.ts';
import { readKataTexts } from '../../../content/kata-files/read-kata.ts';
import { closesAt, settleMs, type Mode } from '../../../contract/attempt.ts';
import type { Attempt, Prisma } from '../../../prisma/generated/client.ts';
import { tell } from '../../../records/queue.ts';
import { findExtraMinutes } from '../extra-time/find-extra-minutes.ts';
import { enqueueDeadline } from '../submission/queue.ts';
import { contentHash } from '../../../records/attempt/content-hash.ts';
import { lockNewest } from './current.ts';
import { storedMode } from '../../../records/attempt/mode.ts';
import { deadlineOf, takesWork } from '../../../records/attempt/state.ts';

export interface Opening {
  accountId: string;
  kata: Kata;
  mode: Mode;
  incident: string | null;
  /** The time of the request, which is when the clock starts. */
  at: Date;
}

/**
 * Creates attempt `number` and, if it has a deadline, the job that ends it, in one transaction. Also grants any extra
 * time that the learner was given in advance. Call it under `lockNewest`.
 */
export async function openAttempt(
  transaction: Prisma.TransactionClient,
  { accountId, kata, mode, incident, at }: Opening,
  number: number,
): Promise<Attempt> {
  const limitSeconds = mode === 'practice' ? null : kata.limitMinutes * 60;
  const extra = limitSeconds === null ? null : await findExtraMinutes(transaction, accountId, kata.limitMinutes);
  const deadlineAt = deadlineOf(at, limitSeconds, extra === null ? [] : [extra.minutes]);
  const attempt = await transaction.attempt.create({
    data: {
      accountId,
      kata: kata.slug,
      incident,
      mode: storedMode(mode),
      number,
      startedAt: at,
      limitSeconds,
      deadlineAt,
      contentHash: contentHash(await readKataTexts(kata.slug)),
      ...(extra && { grants: { create: { minutes: extra.minutes, grantedById: extra.by, grantedAt: at } } }),
    },
  });
  await tell(transaction, { kind: 'attempt', id: attempt.id });
  const closes = closesAt(deadlineAt);
  if (closes !== null)
    await enqueueDeadline(transaction, { attempt: attempt.id }, new Date(closes.getTime() + settleMs));
  return attempt;
}

/**
 * The attempt that receives work submitted at `at`. That is the newest one if it is open or in overtime, even if the
 * page expects another. Otherwise this opens a practice attempt, so no work is ever outside an attempt.
 */
export async function attemptForWork(
  transaction: Prisma.TransactionClient,
  accountId: string,
  kata: Kata,
  at: Date,
): Promise<Attempt> {
  const newest = await lockNewest(transaction, accountId, kata.slug);
  if (newest !== null && takesWork(newest)) return newest;
  const opening = { accountId, kata, mode: 'practice', incident: null, at } as const;
  return openAttempt(transaction, opening, (newest?.number ?? 0) + 1);
}
