/** What a compiler says about a source without running it. The editor asks for this if a language has no checker in the browser. */
import { z } from 'zod';

export const problemsMax = 20;

/** Line and column count from 1, the column in UTF-16 units. */
const problemSchema = z.object({ line: z.int().positive(), column: z.int().positive(), message: z.string() });
export type Problem = z.infer<typeof problemSchema>;

export const inspectionSchema = z.object({
  /** Empty if the judge would run the source. */
  problems: z.array(problemSchema).max(problemsMax),
  /** The source as its language's formatter prints it. Null if it does not parse, or would be far too long. */
  formatted: z.string().nullable(),
});
export type Inspection = z.infer<typeof inspectionSchema>;
