/** The fields of the form that creates a cohort. */
import { z } from 'zod';
import { nameSchema } from '#contract/account/fields.ts';
import { timeZoneSchema } from '#domain/cohort/time-zone.ts';
import { missing } from '#server/refusal.ts';

export const newCohortSchema = z.object({
  name: nameSchema,
  /** The cohort whose course to copy. Empty for the standard course. */
  source: z.literal('').or(z.uuid(missing.cohort)).optional(),
  firstDay: z.iso.date('Choose the day of the course’s first date.').optional(),
  /** The browser's. A copy keeps its source's. */
  timeZone: timeZoneSchema.catch('UTC'),
});
