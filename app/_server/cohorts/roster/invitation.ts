/** Instructors' changes to single invitations. */
import { keepChange } from '#domain/change/keep-change.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { unlistRow } from '#domain/platform/pass-over.ts';
import { database } from '#server/database.ts';

export interface Invitation {
  id: string;
  cohortId: string;
  email: string;
  name: string;
  /** Who accepted it. The change log names them, so that their erasure finds the address there. */
  accountId: string | null;
}

/** Reads an invitation by id, so that the caller can check the policy for its cohort. */
export const selectOptionalInvitation = (id: string): Promise<Invitation | null> =>
  database().invitation.findUnique({
    where: { id },
    select: { id: true, cohortId: true, email: true, name: true, accountId: true },
  });

/**
 * Matches an invitation that is unused, whose user has left, or that an account with a different email used, since that
 * may have been someone else.
 */
export const isOpen = ({ id, cohortId, email }: Invitation) => ({
  id,
  OR: [
    { accountId: null },
    { account: { memberships: { some: { cohortId, leftAt: { not: null } } } } },
    { account: { email: { not: email } } },
  ],
});

/** Replaces a person's link, and the old one stops working. Returns false if they have already joined. */
export const replaceLink = (by: string, invitation: Invitation): Promise<boolean> =>
  database().$transaction(async (transaction) => {
    const data = { code: newJoinCode(personalLength), accountId: null, joinedAt: null, isMatched: false };
    const { count } = await transaction.invitation.updateMany({ where: isOpen(invitation), data });
    const { cohortId: cohort, email, accountId: about } = invitation;
    if (count === 0) return false;
    // The new link has not been emailed.
    await transaction.mail.deleteMany({ where: { invitationId: invitation.id } });
    await keepChange(transaction, { kind: 'invitation-replaced', detail: { email }, by, cohort, about });
    return true;
  });

/** Removes a person and their link from the roster. Returns false if they have already joined. */
export const removeInvitation = (by: string, invitation: Invitation): Promise<boolean> =>
  database().$transaction(async (transaction) => {
    await unlistRow(transaction, isOpen(invitation));
    const { count } = await transaction.invitation.deleteMany({ where: isOpen(invitation) });
    if (count === 0) return false;
    const { id, cohortId: cohort, email, accountId: about } = invitation;
    await keepChange(transaction, { kind: 'invitation-removed', detail: { email, id }, by, cohort, about });
    return true;
  });
