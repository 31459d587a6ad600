/** Who may manage publishers' texts. */
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { operatorsOnly } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Only operators may read, import or remove the texts. */
export const mayManagePublications = (actor: Actor): Decision => (actor.operator ? allowed : denied(operatorsOnly));
