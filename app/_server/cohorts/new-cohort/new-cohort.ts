/** The form that creates a cohort, on the list of cohorts or after a platform's launch. */
import { z } from 'zod';
import { nameSchema } from '#contract/account/fields.ts';
import { twelveWeeks } from '#contract/teaching/twelve-weeks.ts';
import { timeZoneSchema } from '#domain/cohort/time-zone.ts';
import { missing, refused } from '#server/refusal.ts';
import { firstDaySchema, setTwelveWeeks } from '../assignment/twelve-weeks.ts';
import { makeCohort, type CohortDone } from '../cohort/cohorts.ts';
import { copyCohort } from '../cohort/copy-course.ts';
import type { Founder } from '../cohort/policy.ts';

export const newCohortSchema = z.object({
  name: nameSchema,
  /** The cohort whose course to copy, or the twelve-week course. Empty for the standard course. */
  source: z.literal(['', twelveWeeks]).or(z.uuid(missing.cohort)).optional(),
  firstDay: z.iso.date('Choose the day of the course’s first date.').optional(),
  /** The browser's. A copy keeps its source's. */
  timeZone: timeZoneSchema.catch('UTC'),
});

export async function foundCohort(
  actor: Founder,
  { name, source, firstDay, timeZone }: z.output<typeof newCohortSchema>,
): Promise<CohortDone<{ id: string }>> {
  if (!source) return makeCohort(actor, name, timeZone);
  if (source !== twelveWeeks) return copyCohort(actor, { source, name, firstDay });

  // Nobody can delete a cohort, so a bad day must not leave one behind.
  const day = firstDaySchema.safeParse(firstDay);
  if (!day.success) return refused(day.error.issues[0]!.message);
  const made = await makeCohort(actor, name, timeZone);
  if (made.kind === 'refused') return made;
  const set = await setTwelveWeeks(actor, { cohort: made.id, firstDay: day.data });
  return set.kind === 'refused' ? set : made;
}
