/** The shape of a listed incident's key. app/_server/work/writing/policy.ts decides who sees it, and when. */
import { z } from 'zod';

/** By choice (choices.ts): one or two plain sentences for the learner who made it. */
const reasonsSchema = z.record(z.string(), z.string().min(1));

const keyQuestionSchema = z.strictObject({
  /** The choices that the model answer argues for. */
  right: z.array(z.string()).min(1),
  /** Other readings that the report supports. */
  defensible: reasonsSchema,
  /** Every other choice is wrong, and these are the likeliest mistakes. */
  tempting: reasonsSchema,
  /** Markdown, in our words. */
  answer: z.string().min(1),
  /** What tells “met” from “partly”. */
  lookFor: z.array(z.string().min(1)).min(1).max(4),
  /**
   * The report's line, word for word. P: read on the publisher’s own page or in its repository. A: read in an archived
   * copy. Lines that we know only second-hand are left out.
   */
  quote: z.strictObject({ text: z.string(), tag: z.enum(['P', 'A']) }).optional(),
});

export const keySchema = z.strictObject({
  incident: z.string().min(1),
  /** One for each of `questions`, in that order. */
  questions: z.tuple([
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
  ]),
  /** Facts that analyses often get wrong, with the reason if it is short. */
  traps: z.array(z.string().min(1)).min(1),
});
export type Key = z.infer<typeof keySchema>;
