/**
 * One message of GET /api/attempts/[id]/events. Each holds the attempt's whole state. Times are ms since 1970, by the
 * server's clock.
 */
import { z } from 'zod';
import { heardCohortSchema } from '../teaching/announcements.ts';
import { unreadCommentSchema } from '../teaching/conversation.ts';
import { ends } from './attempt.ts';

export const attemptNewsSchema = z.object({
  state: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('open') }),
    z.object({ kind: z.literal('expiring') }),
    z.object({
      kind: z.literal('ended'),
      end: z.enum(ends),
      endedAt: z.number(),
    }),
  ]),
  deadlineAt: z.number().nullable(),
  /** It rises if an instructor raises an exam's minutes. */
  limitSeconds: z.number().nullable().optional(),
  minutesGranted: z.array(z.object({ minutes: z.number().int(), by: z.string() })),
  /** The newest draft without its text, which other tabs fetch when they need it. Null before the first save. */
  draft: z.object({ revision: z.number().int(), tab: z.uuid(), savedAt: z.number() }).nullable(),
  /** The kata's attempt that now accepts work, if it is no longer this one. */
  current: z.uuid().nullable(),
  /** Only on the stream, and only for the attempt's own learner, if they are in a cohort. */
  cohorts: z.array(heardCohortSchema).optional(),
  /** Likewise for the learner alone: instructors' comments that they have not seen, at any kata. */
  unread: z.array(unreadCommentSchema).optional(),
  /** Likewise, until the attempt ends: the mark of contract/exam/due.ts. */
  dueMark: z.string().optional(),
});
export type AttemptNews = z.infer<typeof attemptNewsSchema>;
