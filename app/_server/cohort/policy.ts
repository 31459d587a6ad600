/** Who may do what with cohorts. Plain functions of plain values. */
import type { Actor } from '../account/actor.ts';
import { allowed, denied } from '../../../records/decision.ts';
import type { Decision } from '../../../records/decision.ts';
import { missing } from '../refusal.ts';

/** What somebody is in a cohort; null where they are not in it, or have left. */
export type Role = 'learner' | 'instructor' | null;

export const mayMakeCohort = (actor: Actor): Decision =>
  actor.operator ? allowed : denied('Only an operator can create cohorts.');

/** Its instructors, and the operator, who appoints them. */
export const mayManageCohort = (actor: Actor, role: Role): Decision =>
  actor.operator || role === 'instructor' ? allowed : denied(missing.cohort);

export function mayJoin(cohort: { archived: boolean } | null, role: Role): Decision {
  if (cohort === null || cohort.archived) return denied('This join code isn’t valid. Check it with your instructor.');
  if (role === 'instructor') return denied('You’re an instructor in this cohort.');
  return role === 'learner' ? denied('You’re already in this cohort.') : allowed;
}

/** `instructors`: how many the cohort has. Somebody must be left to review what its learners write. */
export function mayStepDown(role: Role, instructors: number): Decision {
  if (role !== 'instructor') return denied('You aren’t an instructor in this cohort.');
  return instructors > 1
    ? allowed
    : denied('You’re the only instructor. Appoint another one first, or archive the cohort.');
}

/** Whoever manages a cohort may dismiss its learners and its other instructors. */
export function mayDismiss(actor: Actor, own: Role, member: { id: string; role: Role }, instructors: number): Decision {
  const manages = mayManageCohort(actor, own);
  if (manages.kind === 'denied') return manages;
  if (member.role === null) return denied('They’re no longer in this cohort.');
  if (member.id === actor.id) return denied('To leave, step down as an instructor.');
  return member.role === 'learner' || instructors > 1
    ? allowed
    : denied('They’re the only instructor. Appoint another one first.');
}

/** Whether a learner may say that they share their work, or not now. `place`: null where they are not in the cohort. */
export function mayAnswerSharing(
  place: { role: 'learner' | 'instructor'; archived: boolean; shares: boolean } | null,
  answer: boolean,
): Decision {
  if (place?.role !== 'learner') return denied('You aren’t a learner in this cohort.');
  if (place.archived) return denied('This cohort is archived, so its instructors can’t see your work.');
  return place.shares && !answer
    ? denied('You already share your work with this cohort. To stop, leave the cohort in Settings.')
    : allowed;
}
