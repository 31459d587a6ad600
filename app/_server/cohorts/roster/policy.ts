/** Decides whom an invitation link admits. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { comeFrom } from '#domain/platform/ways-in.ts';
import { refused } from '#server/refusal.ts';
import type { Role } from '../cohort/policy.ts';

export const unknownLink = refused('This link was replaced, removed or mistyped. Ask your instructor for a new one.');

/** The user who opens a link: their role in its cohort, and whether its latest roster lists them. */
export interface Comer {
  role: Role;
  hasRow: boolean;
}

export interface LinkState {
  used: boolean;
  archived: boolean;
  /** The name of the platform that is the cohort's only way in, if it has one. */
  onlyWayIn: string | null;
}

/** A learner who joined by the join code uses their link to get their row. */
export function mayAccept(invitation: LinkState, { role, hasRow }: Comer): Decision {
  if (role === 'learner' && hasRow) return denied('You’re already in this cohort.');
  if (role === 'instructor') return denied('You’re an instructor in this cohort. This link is for a learner.');
  if (invitation.archived) return denied('This cohort is archived, so no one can join. Contact your instructor.');
  if (invitation.onlyWayIn !== null) return denied(comeFrom(invitation.onlyWayIn));
  if (invitation.used)
    return denied(
      'This link has already been used. If you joined with it, sign in. If not, ask your instructor for a new one.',
    );
  return hasRow ? denied('You have your own place on this roster. Ask your instructor to invite you again.') : allowed;
}
