/** A kata's opening: why the kata exists, and a correct execution to step through. It holds no source. */
import { z } from 'zod';
import { traceSchema } from '#contract/verdict/trace.ts';
import { conceptId } from '../concepts/concept.ts';

const openingExampleSchema = z.object({
  /** What the execution shows, in a few words. */
  caption: z.string(),
  /** In the trace's order. `event` is an index into its events, and `sentence` has code in backticks. */
  steps: z.array(z.object({ event: z.number().int().nonnegative(), sentence: z.string() })).min(1),
  /** Ends with the last step's event. */
  trace: traceSchema,
});
export type OpeningExample = z.infer<typeof openingExampleSchema>;

/** A hand-built kata's. A folder has its text in opening.md. */
export const openingSchema = z.object({
  /** Markdown, about 95 words in all: the problem, the idea, and the task's terms in bold. */
  paragraphs: z.array(z.string()).min(1),
  concepts: z.array(conceptId).min(1).max(3),
  ...openingExampleSchema.shape,
});
export type Opening = z.infer<typeof openingSchema>;

export const parseExample = (json: string | null): OpeningExample | null =>
  json ? openingExampleSchema.parse(JSON.parse(json)) : null;
