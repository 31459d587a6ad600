/** Decides whom an invitation link admits. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Role } from '../cohort/policy.ts';

/**
 * `invitation` is null if no invitation has the link's code. `role` is the signed-in user's role in its cohort, and
 * `hasRow` says whether its roster lists them. A learner who joined by the join code uses their link to get their row.
 */
export function mayAccept(
  invitation: { used: boolean; archived: boolean } | null,
  role: Role,
  hasRow = false,
): Decision {
  if (invitation === null)
    return denied('This link was replaced, removed or mistyped. Ask your instructor for a new one.');
  if (role === 'learner' && hasRow) return denied('You’re already in this cohort.');
  if (role === 'instructor') return denied('You’re an instructor in this cohort. This link is for a learner.');
  if (invitation.archived) return denied('This cohort is archived, so no one can join. Contact your instructor.');
  if (invitation.used)
    return denied(
      'This link has already been used. If you joined with it, sign in. If not, ask your instructor for a new one.',
    );
  return hasRow ? denied('You have your own place on this roster. Ask your instructor to invite you again.') : allowed;
}
