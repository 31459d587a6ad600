/** How a learner's open page finds an exam that was set, moved or allowed again after it loaded. */
import { z } from 'zod';

export const duePath = '/api/exam/due';

export const askDueEveryMs = 20_000;

/** `mark` changes whenever the exams that the learner may start now do, or the time that they would have. */
export const dueSchema = z.object({ mark: z.string() });

/** Set on the answer to a right password, if an exam seems to be due or is running. */
export const examAheadHeader = 'x-exam-ahead';
