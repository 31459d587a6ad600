/** What an instructor types to give a section or a learner another window for an exam. */
import { z } from 'zod';
import { counted } from '../text/counted.ts';
import { minutesBetween } from '../text/wall-time.ts';

/** What a suggested window leaves for finding a seat and signing in. */
export const arrivalMinutes = 15;

const badTime = 'Enter both dates, between 2000 and 2099, with their times.';

/** A wall-clock time in the cohort's zone. */
const wall = z.iso.datetime({ local: true, precision: -1, error: badTime }).regex(/^20.{14}$/, badTime);

export const examSchema = z.object({ cohort: z.uuid('Cohort not found.'), kata: z.string().max(100) });

const holderSchema = z.union(
  [z.strictObject({ account: z.uuid().toLowerCase() }), z.strictObject({ section: z.string().min(1).max(1000) })],
  'Choose a section or a learner.',
);

export const windowKeySchema = examSchema.extend({ for: holderSchema });

/** `resit` is the number of the sitting to allow, so that neither a repeat nor an outdated page allows a further one. */
export const newWindowSchema = windowKeySchema
  .extend({ opens: wall, closes: wall, resit: z.int().min(2).optional() })
  .refine(({ opens, closes }) => opens < closes, 'The window must close after it opens. Change one of the two times.');

export type ExamKey = z.output<typeof examSchema>;
export type WindowKey = z.output<typeof windowKeySchema>;
export type NewWindow = z.output<typeof newWindowSchema>;

/** Null unless the window cuts every attempt short. */
export function shortWindowWords(opens: string, closes: string, minutes: number): string | null {
  const length = minutesBetween(opens, closes);
  return length > 0 && length < minutes
    ? `The window lasts only ${counted(length, 'minute')}, so nobody gets the full ${minutes}.`
    : null;
}
