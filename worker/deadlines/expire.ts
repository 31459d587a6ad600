/** Ends an attempt whose time is up. It submits the last draft that was saved in time, even if the browser is gone. */
import { closesAt, graceMs, settleMs } from '#contract/attempt/attempt.ts';
import { endAttempt, submitRest } from '#domain/work/attempt/end.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { givingWay, isBusy } from '#prisma/give-way.ts';

export type Expiry =
  /** `submission` and `writing` are the ids of what was submitted, or null if there was nothing left to submit. */
  | { kind: 'expired'; submission: string | null; writing: string | null }
  /** Extra time was granted meanwhile. */
  | { kind: 'not-yet'; closesAt: Date }
  /** Another worker or a request holds the attempt, or a row that its end needs. The next sweep tries again. */
  | { kind: 'busy' }
  /** The attempt has already ended, is untimed, or does not exist. */
  | { kind: 'nothing-to-do' };

export interface Expiring {
  database: PrismaClient;
  /** The same clock that the site used to start the attempt. */
  now(): Date;
  log(line: string): void;
}

/**
 * Ends the attempt as of its deadline, however late this runs. It is one transaction under the attempt's row lock, so a
 * concurrent submission or grant is either seen here or sees that the attempt has ended. Idempotent.
 */
export async function expire(id: string, expiring: Expiring): Promise<Expiry> {
  try {
    return await expiring.database.$transaction((transaction) =>
      givingWay(transaction, () => endIfDue(transaction, id, expiring)),
    );
  } catch (error) {
    if (isBusy(error)) return { kind: 'busy' };
    throw error;
  }
}

async function endIfDue(transaction: Prisma.TransactionClient, id: string, { now, log }: Expiring): Promise<Expiry> {
  // Without waiting, so that workers share a hall's deadlines, and a frozen one holds up only the attempt it has.
  const [locked] = await transaction.$queryRaw<{ at: Date }[]>`
    select now() as at from "Attempt" where id = ${id}::uuid for update skip locked`;
  const attempt = await transaction.attempt.findUnique({ where: { id } });
  const upTo = closesAt(attempt?.deadlineAt ?? null);
  if (attempt === null || attempt.endedAt !== null || attempt.deadlineAt === null || upTo === null)
    return { kind: 'nothing-to-do' };
  if (locked === undefined) return { kind: 'busy' };
  if (now() <= upTo || locked.at <= upTo) return { kind: 'not-yet', closesAt: upTo };
  const { deadlineAt } = attempt;
  const rest = await submitRest(transaction, attempt, { by: 'deadline', at: deadlineAt, upTo });
  if (rest.kind === 'incomplete')
    throw new Error(`written work should be accepted as is at the deadline, but was refused: ${rest.message}`);
  if (rest.refused !== null) log(`worker: attempt ${id}: written work left as a draft: ${rest.refused}`);
  await endAttempt(transaction, id, 'expired', deadlineAt);
  return { kind: 'expired', submission: rest.submission, writing: rest.writing };
}

/**
 * Ends every attempt whose time is up, oldest first, until `stopping` aborts. Any number of workers may do this at once.
 * The database's clock must agree, so that a worker whose clock runs ahead ends no attempt early.
 */
export async function sweepDeadlines(expiring: Expiring, stopping?: AbortSignal): Promise<void> {
  const { database, now, log } = expiring;
  const due = await database.$queryRaw<{ id: string }[]>`
    select id from "Attempt"
    where "endedAt" is null
      and "deadlineAt" <= least(now(), ${now()}::timestamptz) - ${graceMs + settleMs}::int * interval '1 ms'
    order by "deadlineAt", id`;
  for (const { id } of due) {
    if (stopping?.aborted) return;
    // One attempt's failure must keep no other open.
    await expire(id, expiring).catch((error: unknown) =>
      log(`worker: ending attempt ${id} failed and will be retried: ${String(error)}`),
    );
  }
}
