/** Who may do what with cohorts. Pure functions. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** A user's role in a cohort. Null if they never joined or have left. */
export type Role = 'learner' | 'instructor' | null;

/** `teachesOnPlatform`: they have just come from a course that they instruct, and that has no cohort yet. */
export type Founder = Actor & { teachesOnPlatform?: true };

/** `leadsOne` is whether the actor is an instructor, and no mere assistant, in any open or archived cohort. */
export const mayMakeCohort = (actor: Founder, leadsOne: boolean): Decision =>
  actor.operator || actor.teachesOnPlatform || leadsOne
    ? allowed
    : denied('Only an instructor or an operator can create cohorts.');

/** A cohort's managers are its instructors and the operator, who appoints them. */
export const mayManageCohort = (actor: Actor, role: Role): Decision =>
  actor.operator || role === 'instructor' ? allowed : denied(missing.cohort);

/** An actor's present membership of a cohort. Null or undefined if they have none. */
export type StaffPlace = { role: Role; assistant: boolean } | null | undefined;

/** An assistant manages a cohort, but neither changes nor copies its course, nor changes its staff. */
export function mayLeadCohort(actor: Actor, place: StaffPlace): Decision {
  const manages = mayManageCohort(actor, place?.role ?? null);
  if (manages.kind === 'denied' || actor.operator || !place?.assistant) return manages;
  return denied('An assistant can’t do this. Ask one of the cohort’s instructors.');
}

/** Whether someone who has an open cohort's join code may use it. */
export function mayJoin(role: Role): Decision {
  if (role === 'instructor') return denied('You’re an instructor in this cohort.');
  return role === 'learner' ? denied('You’re already in this cohort.') : allowed;
}

/**
 * Anyone can sign up with a colleague's address, so an account that the site can mail must confirm it first. An
 * operator manages every cohort already.
 */
export function mayBeAppointed(
  account: { emailConfirmedAt: Date | null; operator: boolean; demo: boolean },
  siteMails: boolean,
): Decision {
  if (account.emailConfirmedAt !== null || account.operator || account.demo || !siteMails) return allowed;
  return denied(
    'This address isn’t confirmed, so the account may be someone else’s. Ask them to confirm it in Settings.',
  );
}

/** A member whose role is about to end or change. */
export interface Departing {
  id: string;
  place: StaffPlace;
  /** Whether no other instructor could then change the course or the staff. */
  isLastInstructor: boolean;
}

export function mayStepDown({ place, isLastInstructor }: Departing): Decision {
  if (place?.role !== 'instructor') return denied('You aren’t an instructor in this cohort.');
  return isLastInstructor
    ? denied('You’re the only instructor. Appoint another one first, or archive the cohort.')
    : allowed;
}

/** Whether the actor may take an instructor's or an assistant's role from a member. */
export function mayDemote(actor: Actor, own: StaffPlace, member: Departing): Decision {
  const leads = mayLeadCohort(actor, own);
  return leads.kind === 'allowed' && member.isLastInstructor
    ? denied('They’re the only instructor. Appoint another one first.')
    : leads;
}

/** All of a cohort's managers may dismiss its learners. */
export function mayDismiss(actor: Actor, own: StaffPlace, member: Departing): Decision {
  const manages = mayManageCohort(actor, own?.role ?? null);
  if (manages.kind === 'denied') return manages;
  if (!member.place) return denied('They’re no longer in this cohort.');
  if (member.id === actor.id) return denied('To leave, step down as an instructor.');
  return member.place.role === 'learner' ? allowed : mayDemote(actor, own, member);
}

/** Whether a learner may consent to today's sharing, or decline for now. `place` is null if they are not in the cohort. */
export function mayAnswerSharing(
  place: { role: Role; gradesStaySince: Date | null; cohort: { archivedAt: Date | null } } | null,
  answer: boolean,
): Decision {
  if (place?.role !== 'learner') return denied('You aren’t a learner in this cohort.');
  if (place.cohort.archivedAt) return denied('This cohort is archived, so its instructors can’t see your work.');
  return place.gradesStaySince && !answer
    ? denied('You’ve already agreed. To stop sharing new work, leave the cohort in Settings.')
    : allowed;
}
