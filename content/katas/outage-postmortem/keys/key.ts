/**
 * The shape of a reference key. A reviewer sees the key beside an analysis, and the author sees it after submitting.
 */
import { z } from 'zod';
import { conceptIds } from '#content/concepts/concept.ts';

const keyQuestionSchema = z.strictObject({
  /** Markdown, in our words. */
  answer: z.string().min(1),
  /** Rubric lines, each to be marked met, partly or missed. */
  lookFor: z.array(z.string().min(1)).min(1).max(4),
  /** Other answers that are acceptable if argued. */
  acceptable: z.array(z.string().min(1)).optional(),
});

/** `cause`: without it, this incident would not have happened. `part`: it belongs to the story. */
const shareSchema = z.enum(['cause', 'part', 'no']);

export const keySchema = z.strictObject({
  incident: z.string().min(1),
  /** What the incident is good for practising. */
  about: z.strictObject({ time: shareSchema, detector: shareSchema, consensus: shareSchema }),
  /** One for each of `questions`, in that order. */
  questions: z.tuple([
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
    keyQuestionSchema,
  ]),
  /** Tempting but wrong claims, with the reason if it is short. */
  traps: z.array(z.string().min(1)).min(1),
  /**
   * Useful lines, word for word. P: read on the publisher’s own page or in its repository. A: read in an archived copy.
   * Lines that we know only second-hand are left out.
   */
  quotes: z.array(z.strictObject({ text: z.string(), tag: z.enum(['P', 'A']), illustrates: z.string().min(1) })),
  /** What a good answer to the last question cites. */
  concepts: z.array(z.enum(conceptIds)).min(1),
});
export type Key = z.infer<typeof keySchema>;
