/** Who may do what with cohorts. Pure functions. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** A user's role in a cohort. Null if they never joined or have left. */
export type Role = 'learner' | 'instructor' | null;

/** Only operators create cohorts. Instructors are appointed to existing ones. */
export const mayMakeCohort = (actor: Actor): Decision =>
  actor.operator ? allowed : denied('Only an operator can create cohorts.');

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

/** `cohort` is null if the code matches none. An archived cohort gets the same denial. */
export function mayJoin(cohort: { archived: boolean } | null, role: Role): Decision {
  if (cohort === null || cohort.archived) return denied('This join code isn’t valid. Check it with your instructor.');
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

/** `instructors` is how many the cohort has. One must remain to review the learners' prose. */
export function mayStepDown(role: Role, instructors: number): Decision {
  if (role !== 'instructor') return denied('You aren’t an instructor in this cohort.');
  return instructors > 1
    ? allowed
    : denied('You’re the only instructor. Appoint another one first, or archive the cohort.');
}

/** A cohort's managers may dismiss its learners and its other instructors. */
export function mayDismiss(actor: Actor, own: Role, member: { id: string; role: Role }, instructors: number): Decision {
  const manages = mayManageCohort(actor, own);
  if (manages.kind === 'denied') return manages;
  if (member.role === null) return denied('They’re no longer in this cohort.');
  if (member.id === actor.id) return denied('To leave, step down as an instructor.');
  return member.role === 'learner' || instructors > 1
    ? allowed
    : denied('They’re the only instructor. Appoint another one first.');
}

/**
 * Whether a learner may accept today's terms, or decline for now. `place` is null if they are not in the cohort.
 */
export function mayAnswerSharing(
  place: { role: 'learner' | 'instructor'; archived: boolean; gradesStay: boolean } | null,
  answer: boolean,
): Decision {
  if (place?.role !== 'learner') return denied('You aren’t a learner in this cohort.');
  if (place.archived) return denied('This cohort is archived, so its instructors can’t see your work.');
  return place.gradesStay && !answer
    ? denied('You’ve already agreed. To stop sharing new work, leave the cohort in Settings.')
    : allowed;
}
