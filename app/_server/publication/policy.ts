/** Who may keep publishers' texts. */
import type { Actor } from '../account/actor.ts';
import { allowed, denied } from '../../../records/decision.ts';
import type { Decision } from '../../../records/decision.ts';

export const mayManagePublications = (actor: Actor): Decision =>
  actor.operator ? allowed : denied('Only an operator can do this.');

export const signedOutMessage = 'You’re signed out. Sign in from another tab, then try again here.';
