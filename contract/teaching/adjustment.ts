/** What an instructor types to adjust a grade. The dialog and the server check it with the same schema. */
import { z } from 'zod';
import { counted, grouped } from '../text/counted.ts';
import { plainText } from '../text/plain-text.ts';

/** As many as a roster holds. */
export const learnersMax = 2000;
export const reasonLengthMax = 500;

const badPoints = 'Enter points as a number with at most two decimals, such as 7.5 or 7,5.';
const badDue = 'Enter a due date between 2000 and 2099, with its time.';

/** A comma is always a decimal one. "1,000" and "1.000" mean 1 to some and 1000 to others, so neither passes. */
export const pointsSchema = z
  .string(badPoints)
  .max(50, badPoints)
  .trim()
  .refine((text) => !/^1[.,\s]000$/.test(text), 'Enter 1 or 1000, without a separator.')
  .regex(/^(\d*[.,]\d{1,2}|\d*)$/, badPoints)
  .transform((text) => (text === '' ? null : Number(text.replace(',', '.'))));

/** A wall-clock time in the cohort's zone. */
const due = z
  .string(badDue)
  .regex(/^(20\d\d-\d\d-\d\dT([01]\d|2[0-3]):[0-5]\d)?$/, badDue)
  .refine((text) => text === '' || z.iso.date().safeParse(text.slice(0, 10)).success, badDue)
  .transform((text) => text || null);

/** One paragraph, because it stands in lists and in cells. */
const reason = plainText('a reason', reasonLengthMax).transform((text) => text.replaceAll(/\s+/g, ' '));

/** A learner, with the `mark` and the `points` that the dialog showed for them. */
const seenLearner = z.object({
  id: z.uuid('Learner not found.'),
  mark: z.string().max(50),
  points: z.number().nullable(),
});

const learners = z
  .array(seenLearner)
  .min(1, 'Tick at least one learner.')
  .max(learnersMax, `Adjust at most ${grouped(learnersMax)} learners at a time.`)
  .refine((all) => new Set(all.map(({ id }) => id)).size === all.length, 'Name each learner once.');

/** Empty `points` or an empty `due` stay as they are. */
export const adjustmentSchema = z
  .object({
    cohort: z.uuid('Cohort not found.'),
    kata: z.string().max(100),
    learners,
    points: pointsSchema,
    due,
    reason,
  })
  .refine((given) => given.points !== null || given.due !== null, {
    path: ['points'],
    error: 'Enter points, a due date or both.',
  });

export type TypedAdjustment = z.input<typeof adjustmentSchema>;
export type NewAdjustment = z.output<typeof adjustmentSchema>;

export interface AdjustmentFault {
  field: keyof NewAdjustment;
  message: string;
}

/** Null if the adjustment fits the kata as the course sets it. */
export function misfitOf(
  given: NewAdjustment,
  kata: { points: number; opens: string | null; exam?: object },
): AdjustmentFault | null {
  if (given.points !== null && given.points > kata.points)
    return {
      field: 'points',
      message: `This kata is worth ${counted(kata.points, 'point')}. Enter no more than that.`,
    };
  if (given.due !== null && kata.exam)
    return { field: 'due', message: 'An exam has no personal due time. Give the learner another window instead.' };
  if (given.due !== null && kata.opens !== null && given.due <= kata.opens)
    return { field: 'due', message: `This kata opens at ${kata.opens.replace('T', ' ')}. Enter a later due time.` };
  return null;
}
