/** Emails personal links at an instructor's request, and says what became of them. */
import { deliveryOf } from '#contract/installation/mail-delivery.ts';
import { mailIsOn } from '#contract/installation/mail-settings.ts';
import type { Person } from '#contract/roster/person.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { queueInvitations } from '#domain/mail/outbox.ts';
import { readOnlyWayIn } from '#domain/platform/ways-in.ts';
import { database } from '#server/database.ts';

export const cohortMails = async (id: string): Promise<boolean> =>
  mailIsOn() &&
  (await database().cohort.count({ where: { id, demo: false, archivedAt: null } })) > 0 &&
  (await readOnlyWayIn(database(), id)) === null;

/** Adds `mail` to those whose link is unused. */
export async function withDeliveries(cohortId: string, people: readonly Person[]): Promise<Person[]> {
  const mails = await database().mail.findMany({ where: { invitation: { cohortId, accountId: null } } });
  const deliveries = new Map(mails.map((mail) => [mail.invitationId, deliveryOf(mail)]));
  return people.map((person) => {
    if (person.place !== 'invited') return person;
    const mail = deliveries.get(person.invitation);
    // An earlier address matters only if the link has reached it.
    return { ...person, mail: mail && (mail.email === person.email || mail.state === 'sent') ? mail : null };
  });
}

/**
 * Mails everyone who has not had their link, or with `only`, that address once more. Returns how many mails it queued.
 * The caller must have checked the policy.
 */
export const mailInvitations = (by: string, cohortId: string, only?: string): Promise<number> =>
  database().$transaction(async (transaction) => {
    const invited = await transaction.invitation.findMany({
      where: { cohortId, email: only },
      select: { email: true },
    });
    const emails = invited.map(({ email }) => email);
    const count = await queueInvitations(transaction, cohortId, emails, { again: only !== undefined });
    if (count > 0)
      await keepChange(transaction, { kind: 'invitations-mailed', detail: { count }, by, cohort: cohortId });
    return count;
  });
