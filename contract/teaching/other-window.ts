/** What an instructor types to give a section or a learner other dates for an assignment. */
import { z } from 'zod';
import { assignmentKeySchema } from './assignment-key.ts';
import { confirmationSchema } from './point-changes.ts';
import { wallSchema } from './wall-schema.ts';

const holderSchema = z.union(
  [z.strictObject({ account: z.uuid().toLowerCase() }), z.strictObject({ section: z.string().min(1).max(1000) })],
  'Choose a section or a learner.',
);

export const windowKeySchema = assignmentKeySchema.extend({ for: holderSchema, confirmation: confirmationSchema });

/** Null leaves the date as it is for everybody else. */
const date = wallSchema.nullable().default(null);

/** `resit` is the number of the sitting to allow, so that neither a repeat nor an outdated page allows a further one. */
export const newWindowSchema = windowKeySchema.extend({
  opens: date,
  due: date,
  closes: date,
  resit: z.int().min(2).optional(),
  /** The slug of the kata that an exam asks in this window. Without it, or with null, it asks its usual one. */
  otherKata: z.string().max(100).nullish(),
});

export type WindowKey = z.output<typeof windowKeySchema>;
export type NewWindow = z.output<typeof newWindowSchema>;
