/**
 * Empties the outbox. Any number of workers may: each leases one row at a time. If one dies after the server has taken
 * a mail and before the row says so, that mail goes twice, which is better than never.
 */
import type { Log } from '#contract/log/log.ts';
import { dayMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { type Mail, Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { compose } from './compose.ts';
import type { Failure } from './failure.ts';
import type { Letters } from './letters.ts';
import { type Send, tryMs } from './smtp.ts';

export interface Delivering {
  database: PrismaClient;
  letters: Letters;
  send: Send;
  log: Log;
}

const leaseMs = 2 * tryMs;
const keptMs = 7 * dayMs;

/** Nobody waits long for a password link, and the operator still sees the request. */
const isStale = () => Prisma.sql`"createdAt" < ${now()}::timestamptz
  - case when kind in ('password', 'test') then interval '1 hour' else interval '1 day' end`;

/**
 * Tries one mail that is due, or returns false. New mail goes by urgency. Retries go in turn, or an urgent mail that
 * makes the server hang up would hold up the others again and again.
 */
export async function deliverNext({ database, letters, send, log }: Delivering): Promise<boolean> {
  const [mail] = await database.$queryRaw<Mail[]>`
    update "Mail" set "dueAt" = ${new Date(+now() + leaseMs)} where id = (
      select id from "Mail" where state = 'waiting' and "dueAt" <= ${now()} and not ${isStale()}
      order by case when "triedAt" is null then kind end nulls last, "dueAt" limit 1 for update skip locked)
    returning *`;
  if (mail === undefined) return false;
  const letter = await compose(database, letters, mail);
  if (letter === null) {
    await database.mail.deleteMany({ where: { id: mail.id } });
    return true;
  }
  const outcome = await send(mail.email, letter);
  if (outcome.kind === 'sent') {
    await recordSent(database, mail);
    log.info({ kind: mail.kind, id: mail.id }, 'sent');
  } else {
    await recordFailure(database, mail, outcome);
    log.warn({ kind: mail.kind, id: mail.id }, outcome.reason);
  }
  return true;
}

async function recordSent(database: PrismaClient, { id, kind, accountId, createdAt }: Mail): Promise<void> {
  await database.mail.updateMany({ where: { id }, data: { state: 'sent', triedAt: now(), problem: null } });
  // Only now does the request leave the operator's list.
  if (kind === 'password')
    await database.account.updateMany({
      where: { id: accountId!, passwordAskedAt: { lte: createdAt } },
      data: { passwordAskedAt: null },
    });
}

/**
 * A mail waits for as long again as it has waited, within bounds. If the server is unavailable, all due mail waits
 * with it: a roster's worth of wrong logins would get the site's account locked. A test reports its first outcome.
 */
async function recordFailure(database: PrismaClient, { id }: Mail, { kind, reason, reply }: Failure): Promise<void> {
  const at = Prisma.sql`${now()}::timestamptz`;
  await database.$executeRaw`
    update "Mail" set "triedAt" = ${at}, problem = ${reply ? `${reason} It said: ${reply}` : reason},
      state = case when ${kind === 'refused'} or kind = 'test' then 'failed' else state end,
      "dueAt" = ${at} + least(greatest(${at} - "createdAt", interval '15 seconds'), interval '15 minutes')
        -- Another mail goes first next time, in case it is this one that makes the server hang up.
        + case when id = ${id}::uuid then interval '5 seconds' else interval '0' end
    where id = ${id}::uuid or (${kind === 'unavailable'} and state = 'waiting' and "dueAt" <= ${at})`;
}

/** Gives up on stale mail, and deletes old rows. An unused invitation keeps its row, which says that it was mailed. */
export async function sweepMail(database: PrismaClient): Promise<void> {
  await database.$executeRaw`
    update "Mail" set state = 'failed', problem = coalesce(problem, 'It waited too long to be sent.')
    where state = 'waiting' and ${isStale()}`;
  await database.mail.deleteMany({
    where: {
      createdAt: { lt: new Date(+now() - keptMs) },
      OR: [{ invitationId: null }, { invitation: { accountId: { not: null } } }],
    },
  });
}
