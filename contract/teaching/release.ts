/** What an instructor releases of an exam on a cohort's own kata. */
import { z } from 'zod';
import { ownKatasMax } from '../folder/upload.ts';
import { assignmentKeySchema } from './assignment-key.ts';

/** What learners get once they have sat it. Each level includes those before it. */
export const releaseLevels = ['points', 'verdicts', 'practice'] as const;
export type ReleaseLevel = (typeof releaseLevels)[number];

export const newReleaseSchema = assignmentKeySchema.extend({
  katas: z
    .array(z.object({ kata: z.string().max(100), level: z.enum(releaseLevels, 'Choose what to release.') }))
    .max(ownKatasMax),
});

export type NewRelease = z.output<typeof newReleaseSchema>;
