/** The browsers that wait to be admitted to a sitting. */
import { createHash } from 'node:crypto';
import { waitingForMs } from '#contract/exam/presence.ts';
import { now } from '#domain/clock.ts';
import { sessionLasts } from '#domain/work/access/session.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface WaitingBrowser {
  attempt: string;
  session: string;
  /** Such as "Firefox on Linux". Empty if it is unknown. */
  browser: string;
  checkNumber: string;
}

/**
 * Four digits that both the waiting page and the room show, so that an instructor admits the laptop in front of them.
 * They are no secret, and open nothing.
 */
export const checkNumberOf = (sessionId: string): string =>
  String(1000 + (createHash('sha256').update(sessionId).digest().readUInt32BE() % 9000));

/** Lists the live sessions that have just asked to join these sittings, longest wait first. Checks no policy. */
export async function listWaiting(
  attempts: readonly string[],
  from: Pick<Prisma.TransactionClient, '$queryRaw'> = database(),
): Promise<WaitingBrowser[]> {
  const rows = await from.$queryRaw<Omit<WaitingBrowser, 'checkNumber'>[]>`
    select exam.id as attempt, waiter."sessionId" as session, coalesce(its.browser, '') as browser
    from "ExamBrowser" as waiter
      join "Attempt" as exam on exam.id = waiter."attemptId"
      join "Account" on "Account".id = exam."accountId"
      left join "Session" as its on its.id = waiter."sessionId"
    where exam.id = any(${[...attempts]}::uuid[]) and exam."endedAt" is null and waiter."sessionId" <> exam."sessionId"
      and waiter."seenAt" > ${new Date(now().getTime() - waitingForMs)}::timestamptz
      and "Account"."removedAt" is null and (its.version = "Account"."sessionVersion") is not false
      and ${sessionLasts(Prisma.sql`waiter."sessionId"`)}
    order by waiter."arrivedAt", waiter."sessionId"`;
  return rows.map((row) => ({ ...row, checkNumber: checkNumberOf(row.session) }));
}
