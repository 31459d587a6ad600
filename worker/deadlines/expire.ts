/** Ends an attempt whose time is up. It submits the last draft that was saved in time, even if the browser is gone. */
import { closesAt, settleMs } from '#contract/attempt/attempt.ts';
import type { Deadline } from '#contract/job/queue.ts';
import { minuteMs } from '#contract/time-units.ts';
import { submitRest } from '#domain/attempt/submit-rest.ts';
import { queueDeadline, type Sender, queueJob, tell } from '#domain/queue.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

export type Expiry =
  /** `submission` and `writing` are the ids of what was submitted, or null if there was nothing left to submit. */
  | { kind: 'expired'; submission: string | null; writing: string | null }
  /** Extra time was granted, so the attempt is checked again at `closesAt`. */
  | { kind: 'not-yet'; closesAt: Date }
  /** The attempt has already ended, is untimed, or does not exist. */
  | { kind: 'nothing-to-do' };

export interface Expiring {
  database: PrismaClient;
  boss: Sender;
  /** The same clock that the site used to start the attempt. */
  now(): Date;
  log(line: string): void;
}

/**
 * Ends the attempt as of its deadline, however late this runs. It is one transaction under the attempt's row lock, so a
 * concurrent submission or grant is either seen here or sees that the attempt has ended. Idempotent.
 */
export async function expire({ attempt: id }: Deadline, { database, boss, now, log }: Expiring): Promise<Expiry> {
  return database.$transaction(
    async (transaction): Promise<Expiry> => {
      await transaction.$queryRaw`select id from "Attempt" where id = ${id}::uuid for update`;
      // A separate statement, so that it sees changes committed while we waited for the lock.
      const attempt = await transaction.attempt.findUnique({ where: { id } });
      const upTo = closesAt(attempt?.deadlineAt ?? null);
      if (attempt === null || attempt.endedAt !== null || attempt.deadlineAt === null || upTo === null)
        return { kind: 'nothing-to-do' };
      const at = now();
      if (at <= upTo) {
        // Seconds rather than a date: if the database's clock were ahead of ours, the job would come straight back, for
        // ever.
        const seconds = Math.floor((upTo.getTime() + settleMs - at.getTime()) / 1000) + 1;
        await queueDeadline(boss, transaction, { attempt: id }, seconds);
        return { kind: 'not-yet', closesAt: upTo };
      }
      const { deadlineAt } = attempt;
      const rest = await submitRest(transaction, attempt, { by: 'deadline', at: deadlineAt, upTo, enqueue: queueJob });
      if (rest.kind === 'incomplete')
        throw new Error(`written work should be accepted as is at the deadline, but was refused: ${rest.message}`);
      if (rest.refused !== null) log(`worker: attempt ${id}: written work left as a draft: ${rest.refused}`);
      await transaction.attempt.update({ where: { id }, data: { endedAt: deadlineAt, end: 'expired' } });
      await tell(transaction, { kind: 'attempt', id });
      return { kind: 'expired', submission: rest.submission, writing: rest.writing };
    },
    { maxWait: 10_000, timeout: 20_000 },
  );
}

/** How long after its deadline an attempt is left to its queued job. */
const overdueMs = minuteMs;

/**
 * Ends long-overdue attempts, so that none depends on a single queue row, which a restored backup may lack. Returns how
 * many it ended.
 */
export async function expireOverdue(expiring: Expiring): Promise<number> {
  const overdue = await expiring.database.attempt.findMany({
    where: { endedAt: null, deadlineAt: { lt: new Date(expiring.now().getTime() - overdueMs) } },
    orderBy: { deadlineAt: 'asc' },
    take: 100,
    select: { id: true },
  });
  let count = 0;
  for (const { id } of overdue) if ((await expire({ attempt: id }, expiring)).kind === 'expired') count += 1;
  return count;
}
