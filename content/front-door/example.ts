/** The front door's example, as the judge played it. `npm run generate -- --front-door` writes example.json. */
import { z } from 'zod';
import { traceSchema } from '#contract/verdict/trace.ts';
import { counterexampleSchema } from '#contract/verdict/verdict.ts';
import judged from './example.json' with { type: 'json' };

/** The few lines of a program that a visitor sees, and its execution. */
const played = { lines: z.array(z.string()), trace: traceSchema };

const exampleSchema = z.object({
  /** The title of the rule that the wrong program breaks, and the fixed one keeps. */
  rule: z.string(),
  wrong: counterexampleSchema
    .pick({ violatedAt: true, causes: true, cited: true })
    .extend({ ...played, message: z.string() }),
  fixed: z.object(played),
});
export type Example = z.infer<typeof exampleSchema>;

export const example: Example = exampleSchema.parse(judged);
