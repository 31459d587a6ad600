/** How an instructor's request names an assignment. */
import { z } from 'zod';

const unknown = 'Assignment not found.';

export const assignmentKeySchema = z.object({
  cohort: z.uuid('Cohort not found.').toLowerCase(),
  assignment: z.string(unknown).regex(/^[\w-]{1,100}$/, unknown),
});

export type AssignmentKey = z.output<typeof assignmentKeySchema>;
