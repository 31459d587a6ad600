/** What granting minutes and reopening share. Both name their attempts, so they reach only those that the page showed. */
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
import { selectManagedCohort, type ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { missing, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { minutesSchema } from '#server/work/attempt/grant.ts';

const attemptsMax = 5000;

export const moreTimeSchema = z.object({
  cohort: z.uuid(missing.cohort).toLowerCase(),
  kata: z.string().refine((slug) => findKata(slug) !== undefined, missing.kata),
  attempts: z
    .array(z.uuid(missing.attempt))
    .min(1, 'Choose at least one learner.')
    .max(attemptsMax, `Choose at most ${attemptsMax} learners at a time.`),
  minutes: minutesSchema,
});
export type MoreTime = z.infer<typeof moreTimeSchema>;

export type TimeGiven = { kind: 'done'; message: string } | Refused;

export const findCohort = {
  subject: (actor: Actor, { cohort }: MoreTime): Promise<ManagedCohort | null> => selectManagedCohort(actor, cohort),
  orSay: missing.cohort,
};

export const archivedWords = 'This cohort is archived.';
