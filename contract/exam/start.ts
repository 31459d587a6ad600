/** How a page starts an exam. */
import { z } from 'zod';

export const examStartPath = '/api/exam/start';

export const examStartedSchema = z.discriminatedUnion('kind', [
  /** The kata's page brings the task, and starts the clock. */
  z.object({ kind: z.enum(['started', 'already-open']), attempt: z.object({ id: z.uuid(), kata: z.string() }) }),
  /** The exam is running in another session. */
  z.object({ kind: z.literal('elsewhere') }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
export type ExamStarted = z.infer<typeof examStartedSchema>;
