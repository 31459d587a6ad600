import type { Refused } from '#server/refusal.ts';

export const unreachable: Refused = { kind: 'refused', message: 'Couldn’t reach the server. Try again.' };

/** An action's answer. Each of these actions is safe to repeat, even if only its answer was lost. */
export const answered = <Answer>(call: Promise<Answer>): Promise<Answer | Refused> => call.catch(() => unreachable);
