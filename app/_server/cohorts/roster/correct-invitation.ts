/** Corrects one person's name, email, student ID, username or section. Their link stays the same. */
import { plainEmail } from '#contract/account/email-address.ts';
import { nameSchema } from '#contract/account/fields.ts';
import { byAddress } from '#contract/roster/compare.ts';
import { detailsOf, identifiers, plainIdentifier } from '#contract/roster/details.ts';
import { isUnmatched } from '#contract/roster/person.ts';
import { findProblems } from '#contract/roster/problems.ts';
import type { RosterRow } from '#contract/roster/row.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { isOpen, type Invitation } from './invitation.ts';
import { listPeople } from './queries.ts';

/** `by` is the correcting account. The caller must have checked the policy. */
export const correctInvitation = (
  by: string,
  invitation: Invitation,
  typed: Omit<RosterRow, 'row'>,
): Promise<Outcome> =>
  // Takes the same lock as an import, so that the two cannot assign one email twice.
  holdCohort(invitation.cohortId, 'grades', async (transaction) => {
    const { id, cohortId, accountId: about } = invitation;
    const people = await listPeople(cohortId, transaction);
    const others = people.filter((person) => person.invitation !== id);
    const [problem] = findProblems([{ row: 1, ...typed }], new Set());
    if (problem) return refused(problem.message);
    const email = plainEmail(typed.email);
    const instructor = others.find(({ place, account }) => place === 'instructor' && account?.email === email);
    const owner = email === invitation.email ? undefined : (byAddress(others)({ email }) ?? instructor);
    // Someone who joined by the join code, and has confirmed the new email, now gets this row.
    const isSame = owner !== undefined && isUnmatched(owner);
    if (owner && !isSame) return { kind: 'refused', field: 'email', message: `${owner.name} already uses this email.` };
    const name = typed.name.trim() === '' ? invitation.name : nameSchema.parse(typed.name);
    const joined = owner && { accountId: owner.account!.id, joinedAt: new Date(owner.sinceMs) };
    for (const { field, label } of identifiers) {
      const identifier = plainIdentifier(typed[field]);
      const holder = others.find((person) => person.listed && plainIdentifier(person[field]) === identifier);
      if (identifier !== '' && holder) return refused(`${holder.name} already has this ${label}.`);
    }
    const { studentId, username, section } = detailsOf(typed, null);
    const before = people.find((person) => person.invitation === id);
    // An empty field erases a detail, and a form without the field leaves it.
    const details = {
      ...(typed.studentId !== undefined && { studentId }),
      ...(typed.username !== undefined && { username }),
      ...(typed.section !== undefined && { section }),
      ...(typed.section !== undefined && section !== before?.section && { followsPlatform: false }),
    };
    // Someone who joined with this email keeps it, but the rest can still be corrected.
    const where = email === invitation.email ? { id } : isOpen(invitation);
    const { count } = await transaction.invitation.updateMany({ where, data: { name, email, ...details, ...joined } });
    if (count === 0) return { kind: 'refused', message: `${invitation.name} has already joined.` };
    const detail = { from: invitation.email, to: email };
    await keepChange(transaction, { kind: 'invitation-corrected', detail, by, cohort: cohortId, about });
    return {
      kind: 'done',
      message: owner
        ? `Matched ${name} to the learner who joined as ${email}.`
        : email === invitation.email
          ? `Saved the details for ${name}.`
          : `${name} is invited as ${email}. Their link hasn’t changed.`,
    };
  });
