/** What an instructor types to adjust a grade. The dialog and the server check it with the same schema. */
import { z } from 'zod';
import { counted, grouped } from '../text/counted.ts';
import { plainText } from '../text/plain-text.ts';
import { assignmentKeySchema } from './assignment-key.ts';

/** As many as a roster holds. */
export const learnersMax = 2000;
export const reasonLengthMax = 500;

const badPoints = 'Enter points as a number with at most two decimals, such as 7.5 or 7,5.';

/** A comma is always a decimal one. "1,000" and "1.000" mean 1 to some and 1000 to others, so neither passes. */
export const pointsSchema = z
  .string(badPoints)
  .max(50, badPoints)
  .trim()
  .min(1, 'Enter the points.')
  .refine((text) => !/^1[.,\s]000$/.test(text), 'Enter 1 or 1000, without a separator.')
  .regex(/^(\d*[.,]\d{1,2}|\d*)$/, badPoints)
  .transform((text) => Number(text.replace(',', '.')));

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

/** Null points exempt the learners. */
export const adjustmentSchema = assignmentKeySchema.extend({ learners, points: pointsSchema.nullable(), reason });

export type TypedAdjustment = z.input<typeof adjustmentSchema>;
export type NewAdjustment = z.output<typeof adjustmentSchema>;

export interface AdjustmentFault {
  field: keyof NewAdjustment;
  message: string;
}

/** Null if the points fit the assignment's worth. */
export const misfitOf = ({ points }: NewAdjustment, worth: number): AdjustmentFault | null =>
  points !== null && points > worth
    ? { field: 'points', message: `This assignment is worth ${counted(worth, 'point')}. Enter no more than that.` }
    : null;
