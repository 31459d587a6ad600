/** Locks the attempt that receives new work, or opens one: on request, or when work arrives outside any. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { extraMinutesOf, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { refused, type Refused } from '#contract/text/refused.ts';
import { contentHash } from '#domain/attempt/content-hash.ts';
import { storedMode } from '#domain/attempt/mode.ts';
import { deadlineOf, takesWork } from '#domain/attempt/state.ts';
import { holdContract } from '#domain/kata/own-rows.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import { tell } from '#domain/queue.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { mayOpenAttempt } from '../access/kata-locks.ts';
import { learnsIn, listMemberships, ownCourses, type OwnMembership } from '../access/own-courses.ts';
import { viewerReader } from '../access/reader.ts';
import { endAttempt } from './end.ts';

type Transaction = Prisma.TransactionClient;

export interface Opening {
  accountId: string;
  kata: Kata;
  mode: Mode;
  incident: string | null;
  /** The time of the request, from which the clock runs until `startClock` starts it anew. */
  at: Date;
}

/** Refused if the learner's cohorts have locked the kata, or an exam has closed it. Nothing has changed then. */
export type Opened = { kind: 'open'; attempt: Attempt } | Refused;

/**
 * Creates the attempt after `newest`, which it abandons if that is still open. Also grants any extra time that the
 * learner was given in advance. Call it under `lockNewest`.
 */
export async function openAttempt(
  transaction: Transaction,
  { accountId, kata, mode, incident, at }: Opening,
  newest: Attempt | null,
): Promise<Opened> {
  const memberships = await listMemberships(viewerReader(transaction, { id: accountId, operator: false }));
  const decision = mayOpenAttempt(ownCourses(memberships), kata, at.getTime());
  if (decision.kind === 'denied') return refused(decision.message);
  if (newest?.endedAt === null) await endAttempt(transaction, newest.id, 'abandoned', at);
  const limitSeconds = mode === 'practice' ? null : kata.limitMinutes * 60;
  const extra = limitSeconds === null ? null : await findExtraMinutes(transaction, memberships, kata.limitMinutes);
  const deadlineAt = deadlineOf(at, limitSeconds, extra === null ? [] : [extra.minutes]);
  const row = {
    accountId,
    kata: kata.slug,
    incident,
    mode: storedMode(mode),
    number: (newest?.number ?? 0) + 1,
    startedAt: at,
    limitSeconds,
    deadlineAt,
    leewayMs: deadlineAt && deadlineAt.getTime() - at.getTime(),
  };
  return { kind: 'open', attempt: await createAttempt(transaction, row, extra) };
}

/** The row's deadline already includes `extra`, which is recorded as a grant. */
export async function createAttempt(
  transaction: Transaction,
  row: Omit<Prisma.AttemptCreateManyInput, 'contentHash' | 'contract'>,
  extra: { minutes: number; by: string | null } | null,
): Promise<Attempt> {
  const contract = await holdContract(transaction, row.kata);
  const attempt = await transaction.attempt.create({
    data: {
      ...row,
      contract,
      contentHash: contentHash(await readAttemptTexts(transaction, { kata: row.kata, contract })),
      ...(extra && { grants: { create: { minutes: extra.minutes, grantedById: extra.by, grantedAt: row.startedAt } } }),
    },
  });
  await tell(transaction, { kind: 'attempt', id: attempt.id });
  return attempt;
}

/**
 * The attempt that receives work submitted at `at`. That is the newest one if it is open or in overtime, even if the
 * page expects another. Otherwise this opens a practice attempt, so no work is ever outside an attempt.
 */
export async function attemptForWork(
  transaction: Transaction,
  accountId: string,
  kata: Kata,
  at: Date,
): Promise<Opened> {
  const newest = await lockNewest(transaction, accountId, kata.slug);
  if (newest !== null && takesWork(newest)) return { kind: 'open', attempt: newest };
  const opening = { accountId, kata, mode: 'practice', incident: null, at } as const;
  return openAttempt(transaction, opening, newest);
}

/**
 * Blocks other transactions from opening an attempt for this learner and kata until `transaction` ends. The lock is
 * advisory because there is no row to lock before the first attempt; without it, the index `Attempt_open_key` would
 * reject the second opener with an error.
 */
async function takeTurn(transaction: Transaction, accountId: string, kata: string): Promise<void> {
  const turn = `attempts of ${kata} by ${accountId}`;
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${turn}, 0))`;
}

/**
 * The same for all of a learner's exams, and the index `Attempt_running_exam_key`. Returns the sitting that is running,
 * if any. Call it before locking an attempt.
 */
export async function takeExamTurn(transaction: Transaction, accountId: string): Promise<Attempt | null> {
  await takeTurn(transaction, accountId, 'any exam');
  const [found] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where "accountId" = ${accountId}::uuid and sitting is not null and "endedAt" is null`;
  return found === undefined ? null : transaction.attempt.findFirst({ where: { id: found.id, endedAt: null } });
}

/**
 * Locks and returns the learner's newest attempt of this kata, so that no worker ends it meanwhile; null before the
 * first. The lock waits for any transaction that is ending the attempt. A separate statement then reads the row, and so
 * sees that transaction's changes.
 */
export async function lockNewest(transaction: Transaction, accountId: string, kata: string): Promise<Attempt | null> {
  await takeTurn(transaction, accountId, kata);
  const [found] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where "accountId" = ${accountId}::uuid and kata = ${kata}
    order by number desc limit 1 for update`;
  return found === undefined ? null : transaction.attempt.findUniqueOrThrow({ where: { id: found.id } });
}

/** Locks and returns one of this learner's attempts; null if they have none with this id. */
export async function lockAttempt(transaction: Transaction, accountId: string, id: string): Promise<Attempt | null> {
  const [found] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where id = ${id}::uuid and "accountId" = ${accountId}::uuid for update`;
  return found === undefined ? null : transaction.attempt.findUniqueOrThrow({ where: { id } });
}

/** The extra time from each open cohort that gives the learner any. `by` is the account that set it. */
export const ownExtraTimes = (memberships: readonly OwnMembership[]): (ExtraTime & { by: string | null })[] =>
  memberships
    .filter((one) => learnsIn(one) && (one.extraPercent > 0 || one.extraMinutes > 0))
    .map(({ extraPercent: percent, extraMinutes: minutes, extraById: by }) => ({ percent, minutes, by }));

/**
 * Returns the largest extra time among the learner's cohorts, never their sum, or null if none gives any. `by` is the
 * account that set it, or null if that has been erased.
 */
export async function findExtraMinutes(
  transaction: Transaction,
  memberships: readonly OwnMembership[],
  limitMinutes: number,
): Promise<{ minutes: number; by: string | null } | null> {
  const [most] = ownExtraTimes(memberships)
    .map((extra) => ({ minutes: extraMinutesOf(extra, limitMinutes), by: extra.by }))
    .toSorted((one, other) => other.minutes - one.minutes);
  if (most === undefined) return null;
  // The attempt must start even if that account is gone, or is being erased just now.
  const [giver] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Account" where id = ${most.by}::uuid for key share`;
  return { minutes: most.minutes, by: giver?.id ?? null };
}

/** A query for one row, and the clause that locks it. */
export interface RowLock {
  row: Prisma.Sql;
  lock: Prisma.Sql;
}

/** The lock that `lockAttempt` takes, for a request that must know whether it would wait. */
export const attemptLock = (accountId: string, id: string | undefined): RowLock => ({
  row: Prisma.sql`select from "Attempt" where id = ${id ?? null}::uuid and "accountId" = ${accountId}::uuid`,
  lock: Prisma.sql`for update`,
});
