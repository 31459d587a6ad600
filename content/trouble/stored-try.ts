/** Reads a try from the columns that the database derives from its verdict. Pure. */
import { z } from 'zod';
import { languageSchema } from '#contract/language/languages.ts';
import { openStageOf, stepsPassed } from '#contract/verdict/steps.ts';
import { rulesIn } from './broken-rules.ts';
import { outcomesIn, progressIn } from './progress.ts';
import type { TryInLanguage } from './rule-language.ts';
import type { Try } from './stuck.ts';

export interface TryColumns {
  brokenRules: string | null;
  progress: unknown;
  outline: unknown;
  judgedPart: string | null;
  /** A reader of work under a clock may leave it out. */
  steps?: unknown;
}

const outlineSchema = z.object({ stages: z.array(z.string()), lead: z.string().nullable() });

/** As a verdict's, but a shortfall keeps only its rule, which is null for a crash. */
const stepsSchema = z.object({
  perStage: z.array(z.number()),
  within: z.object({ stage: z.string(), held: z.number() }).optional(),
  shortfall: z.object({ rule: z.string().nullable() }).optional(),
});

/** In practice, a check that fails stands for the stored rules, which its learner may not have reached. */
export function tryIn(columns: TryColumns): Omit<Try, 'outcome'> {
  const whole = wholeTryIn(columns);
  const checks = columns.steps ? stepsSchema.safeParse(columns.steps).data : undefined;
  if (!checks || !whole.progress) return whole;
  const stages = whole.stages?.map((stage) => ({ ...stage, title: '' }));
  const result = { kind: null, stages, steps: checks };
  const steps = stepsPassed(result);
  if (!steps) return whole;
  if (!checks.shortfall || checks.within?.stage !== openStageOf(result)?.id) return { ...whole, steps };
  const { rule } = checks.shortfall;
  return { ...whole, steps, rules: rule === null ? [] : [rule], progress: { ...whole.progress, unfinished: false } };
}

function wholeTryIn(columns: TryColumns): Omit<Try, 'outcome'> {
  const outline = outlineSchema.safeParse(columns.outline).data;
  const isLead = (rule: string): boolean => rule === outline?.lead;
  return {
    rules: rulesIn(columns.brokenRules ?? '').toSorted((one, other) => Number(isLead(other)) - Number(isLead(one))),
    progress: progressIn(columns.progress),
    stages: outcomesIn(columns.progress)?.map((outcome, index) => ({ id: outline?.stages[index] ?? '', outcome })),
    ...(columns.judgedPart !== null && { isPart: true }),
  };
}

export interface JudgedColumns extends TryColumns {
  language: string;
  outcome: Try['outcome'];
  gainedStep: boolean;
  mistake?: string | null;
}

/** A try that gained a step counts as unfinished, and breaks no rule. */
export function judgedTryIn({ language, outcome, gainedStep, mistake, ...columns }: JudgedColumns): TryInLanguage {
  const read = tryIn(columns);
  const failed = read.rules.length > 0 || columns.brokenRules !== '';
  // A step's check may throw where the stage only breaks a rule.
  const threw = read.steps && read.rules.length === 0 && !read.progress?.unfinished;
  return {
    outcome: threw ? 'crashed' : failed ? 'failed' : outcome,
    ...read,
    ...(gainedStep && read.progress && { rules: [], progress: { ...read.progress, unfinished: true } }),
    ...(mistake && !gainedStep && { mistake }),
    language: languageSchema.parse(language),
  };
}
