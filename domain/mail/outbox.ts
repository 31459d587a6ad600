/**
 * Queues mail, in the transaction of its cause. A row says only who is to hear of what: worker/mail writes the text and
 * creates any link. While mail is off nothing is queued, so turning it on sends nothing from the past.
 */
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import { minuteMs } from '#contract/time-units.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { onlyWayIn } from '../platform/ways-in.ts';

type Transaction = Pick<Prisma.TransactionClient, '$executeRaw'>;

/** Anyone can ask for a link to an address, so each address gets only this many of a kind. */
const linksPerHour = 3;
/** Lets an instructor finish their comments, and a learner who has the page open read them. */
const answerDelayMs = 2 * minuteMs;

const isReal = Prisma.sql`account."removedAt" is null and not account.demo`;
const isConfirmed = Prisma.sql`account."emailConfirmedAt" is not null`;
const wantsNotices = Prisma.sql`${isReal} and ${isConfirmed} and account."mailNotices"`;

/** Returns how many rows it wrote. */
const queue = async (transaction: Transaction, insert: Prisma.Sql): Promise<number> =>
  mailIsOn() ? transaction.$executeRaw(insert) : 0;

/** The limit is exact if the transaction has locked the account. */
async function queueLink(transaction: Transaction, kind: 'password' | 'confirmation', which: Prisma.Sql) {
  const insert = Prisma.sql`
    insert into "Mail" (kind, email, "accountId", "createdAt", "dueAt")
    select ${kind}::"MailKind", email, id, ${now()}, ${now()} from "Account" account
    where ${which} and ${isReal} and ${linksPerHour} > (
      select count(*) from "Mail" where email = account.email and kind = ${kind}::"MailKind"
        and "createdAt" > ${now()}::timestamptz - interval '1 hour')`;
  return (await queue(transaction, insert)) > 0;
}

/** Returns false if nothing will be sent, as for a confirmed address or one that is over its limit. */
export const queueConfirmation = (transaction: Transaction, accountId: string): Promise<boolean> =>
  queueLink(transaction, 'confirmation', Prisma.sql`id = ${accountId}::uuid and not ${isConfirmed}`);

/**
 * An unconfirmed address may be a stranger's, so it gets no link. Nor does an account without a password: its mailbox
 * must not become a way round its sign-on provider.
 */
export const queuePasswordLink = (transaction: Transaction, email: string, { onlyOperators = false } = {}) =>
  queueLink(
    transaction,
    'password',
    Prisma.sql`email = ${email} and ${isConfirmed} and "passwordHash" is not null and (operator or not ${onlyOperators})`,
  );

/**
 * Mails the cohort's unused invitations to these addresses, and returns their number. It passes over one that is
 * already waiting, and one that has been sent unless `again` is set.
 */
export const queueInvitations = (
  transaction: Transaction,
  cohortId: string,
  emails: readonly string[],
  { again = false } = {},
): Promise<number> =>
  queue(
    transaction,
    Prisma.sql`
      insert into "Mail" as mail (kind, email, "invitationId", "createdAt", "dueAt")
      select 'invitation', email, invitation.id, ${now()}, ${now()}
      from "Invitation" invitation join "Cohort" c on c.id = "cohortId"
      where c.id = ${cohortId}::uuid and not c.demo and "closedAt" is null and ${onlyWayIn} is null
        and email = any(${emails}::text[]) and "accountId" is null and "unlistedAt" is null
      order by invitation.id
      -- With a new id, the outcome of a try that is under way cannot be taken for this mail's.
      on conflict ("invitationId") do update
        set id = excluded.id, email = excluded.email, state = 'waiting', "createdAt" = excluded."createdAt",
          "dueAt" = excluded."dueAt", "triedAt" = null, problem = null
        where mail.email <> excluded.email or mail.state = 'failed' or (${again} and mail.state = 'sent')`,
  );

const isRealInstructor = (id: string) => Prisma.sql`not (select demo from "Account" where id = ${id}::uuid)`;

type Work = { id: string; accountId: string };

/** Tells the writers that `by` has reviewed these writings. */
export const queueReviewNotices = (transaction: Transaction, by: string, writings: readonly Work[]) =>
  queue(
    transaction,
    Prisma.sql`
      insert into "Mail" (kind, email, "accountId", "writingId", "createdAt", "dueAt")
      select 'review', email, account.id, writing.id, ${now()}, ${now()}
      from unnest(${writings.map(({ id }) => id)}::uuid[], ${writings.map(({ accountId }) => accountId)}::uuid[])
        as writing (id, "accountId") join "Account" account on account.id = "accountId"
      where ${wantsNotices} and ${isRealInstructor(by)}
        and not exists (select from "Mail" where "writingId" = writing.id and state = 'waiting')`,
  );

/** Tells a learner that `by` has commented. One mail covers all comments on the submission until they have read them. */
export const queueAnswerNotice = (transaction: Transaction, by: string, { id, accountId }: Work) =>
  queue(
    transaction,
    Prisma.sql`
      insert into "Mail" (kind, email, "accountId", "submissionId", "createdAt", "dueAt")
      select 'answer', email, account.id, submission.id, ${now()}, ${new Date(+now() + answerDelayMs)}
      from (select ${id}::uuid as id) as submission, "Account" account
      where account.id = ${accountId}::uuid and ${wantsNotices} and ${isRealInstructor(by)}
        and not exists (
          select from "Mail" where "submissionId" = submission.id and (state = 'waiting' or state = 'sent'
            and "triedAt" >= (select min("unreadSince") from "Conversation" where "submissionId" = submission.id)))`,
  );
