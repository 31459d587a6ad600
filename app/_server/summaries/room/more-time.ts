/** What granting minutes and reopening share. Both name their attempts, so they reach only those that the page showed. */
import { z } from 'zod';
import { assignmentKeySchema } from '#contract/teaching/assignment-key.ts';
import { grouped } from '#contract/text/counted.ts';
import { selectManagedCohort, type ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { missing, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { minutesSchema } from '#server/work/attempt/grant.ts';

/** About as many as fit in a request (contract/access/body-limits.ts). */
const attemptsMax = 20_000;

export const moreTimeSchema = assignmentKeySchema.extend({
  attempts: z
    .array(z.uuid(missing.attempt))
    .min(1, 'Choose at least one learner.')
    .max(attemptsMax, `One request can reach up to ${grouped(attemptsMax)} learners. Take one section at a time.`),
  minutes: minutesSchema,
});
export type MoreTime = z.infer<typeof moreTimeSchema>;

export type TimeGiven = { kind: 'done'; message: string } | Refused;

export const findCohort = {
  subject: (actor: Actor, { cohort }: MoreTime): Promise<ManagedCohort | null> => selectManagedCohort(actor, cohort),
  orSay: missing.cohort,
};

export const archivedWords = 'This cohort is archived.';
