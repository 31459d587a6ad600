/** Single invitations, as their cohort's instructors change them. */
import { keepChange } from '../../../records/change/keep-change.ts';
import { newJoinCode } from '../../../records/cohort/join-code.ts';
import { personalLength } from '../../../records/cohort/typed-code.ts';
import { database } from '../database.ts';

export interface Invitation {
  id: string;
  cohortId: string;
  email: string;
  name: string;
}

/** The one of this id, so that a policy can be asked about its cohort. */
export const selectOptionalInvitation = (id: string): Promise<Invitation | null> =>
  database().invitation.findUnique({ where: { id }, select: { id: true, cohortId: true, email: true, name: true } });

/** Those who may still join by it, those who joined and left, and those with whose link an account of another address joined: it may be somebody else's. */
export const isOpen = ({ id, cohortId, email }: Invitation) => ({
  id,
  OR: [
    { accountId: null },
    { account: { memberships: { some: { cohortId, leftAt: { not: null } } } } },
    { account: { email: { not: email } } },
  ],
});

/** Gives somebody a new link; the one before opens nothing from now on. False where they have joined. */
export const replaceLink = (by: string, invitation: Invitation): Promise<boolean> =>
  database().$transaction(async (transaction) => {
    const data = { code: newJoinCode(personalLength), accountId: null, joinedAt: null };
    const { count } = await transaction.invitation.updateMany({ where: isOpen(invitation), data });
    const { cohortId: cohort, email } = invitation;
    if (count > 0) await keepChange(transaction, { kind: 'invitation-replaced', detail: { email }, by, cohort });
    return count > 0;
  });

/** Takes somebody off the roster, and their link with them. False where they have joined. */
export const removeInvitation = (by: string, invitation: Invitation): Promise<boolean> =>
  database().$transaction(async (transaction) => {
    const { count } = await transaction.invitation.deleteMany({ where: isOpen(invitation) });
    const { cohortId: cohort, email } = invitation;
    if (count > 0) await keepChange(transaction, { kind: 'invitation-removed', detail: { email }, by, cohort });
    return count > 0;
  });
