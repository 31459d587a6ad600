/** Reads a try from the columns that the database derives from its verdict. Pure. */
import { z } from 'zod';
import { rulesIn } from './broken-rules.ts';
import { outcomesIn, progressIn } from './progress.ts';
import type { Try } from './stuck.ts';

export interface TryColumns {
  brokenRules: string | null;
  progress: unknown;
  outline: unknown;
  judgedPart: string | null;
}

const outlineSchema = z.object({ stages: z.array(z.string()), lead: z.string().nullable() });

export function tryIn(columns: TryColumns): Omit<Try, 'outcome'> {
  const outline = outlineSchema.safeParse(columns.outline).data;
  const isLead = (rule: string): boolean => rule === outline?.lead;
  return {
    rules: rulesIn(columns.brokenRules ?? '').toSorted((one, other) => Number(isLead(other)) - Number(isLead(one))),
    progress: progressIn(columns.progress),
    stages: outcomesIn(columns.progress)?.map((outcome, index) => ({ id: outline?.stages[index] ?? '', outcome })),
    ...(columns.judgedPart !== null && { isPart: true }),
  };
}
