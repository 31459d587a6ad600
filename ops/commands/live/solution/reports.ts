/** The messages that a solution's process sends the command in every kata. */
import { z } from 'zod';

/** Lines of console output that a process passes on. */
export const linesMax = 100;

export const solutionReportSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('printed'), line: z.string() }),
  z.object({ kind: z.literal('threw'), error: z.string(), stack: z.string() }),
]);

export type SolutionReport = z.infer<typeof solutionReportSchema>;
