/** What Settings and Installation show about mail. Each query returns null, and reads nothing, while mail is off. */
import { type Delivery, deliveryOf } from '#contract/installation/mail-delivery.ts';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';

export type OwnMail = { kind: 'unconfirmed'; link: Delivery | null } | { kind: 'confirmed'; notices: boolean };

/** Also null for a demo account, which gets no mail. */
export async function selectOwnMail({ id, email }: { id: string; email: string }): Promise<OwnMail | null> {
  if (!mailIsOn()) return null;
  const mails = { where: { kind: 'confirmation', email }, orderBy: { createdAt: 'desc' }, take: 1 } as const;
  const account = await database().account.findUnique({
    where: { id, demo: false },
    select: { emailConfirmedAt: true, mailNotices: true, mails },
  });
  if (account === null) return null;
  if (account.emailConfirmedAt !== null) return { kind: 'confirmed', notices: account.mailNotices };
  return { kind: 'unconfirmed', link: account.mails.map(deliveryOf)[0] ?? null };
}

export interface MailFigures {
  waiting: number;
  /** These two count the last day. */
  sent: number;
  failed: number;
  /** How many addresses have failed in the last day, since any mail last went. */
  failedInARow: number;
  /** Mail has waited for ten minutes, and none has gone in that time. */
  stuck: boolean;
  /** Why the mail that was tried last still waits. Null if no waiting mail has been tried. */
  problem: string | null;
}

export async function readMailFigures(): Promise<MailFigures | null> {
  if (!mailIsOn()) return null;
  const dayAgo = new Date(+now() - dayMs);
  const lately = new Date(+now() - 10 * minuteMs);
  const [figures] = await database().$queryRaw<MailFigures[]>`
    select count(*) filter (where state = 'waiting')::int as waiting,
      count(*) filter (where state = 'sent')::int as sent,
      count(*) filter (where state = 'failed')::int as failed,
      count(distinct email) filter (where state = 'failed' and "triedAt" > (
        select coalesce(max("triedAt"), '-infinity') from "Mail" where state = 'sent'))::int as "failedInARow",
      count(*) filter (where state = 'waiting' and "createdAt" < ${lately}) > 0
        and count(*) filter (where state = 'sent' and "triedAt" > ${lately}) = 0 as stuck,
      (select problem from "Mail" where state = 'waiting' order by "triedAt" desc nulls last limit 1) as problem
    from "Mail" where state = 'waiting' or "triedAt" > ${dayAgo}`;
  return figures!;
}

/** A test that is on its way, or else the mail that was tried last. */
export async function selectLatestDelivery(): Promise<Delivery | null> {
  if (!mailIsOn()) return null;
  const mail = await database().mail.findFirst({
    where: { OR: [{ triedAt: { not: null } }, { kind: 'test', state: 'waiting' }] },
    orderBy: [{ triedAt: { sort: 'desc', nulls: 'first' } }, { kind: 'asc' }],
  });
  return mail && deliveryOf(mail);
}
