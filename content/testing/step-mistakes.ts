/** Tests that a step's check catches that step's usual mistake, which would otherwise surface under a later step. */
import { expect } from 'vitest';
import { shortfallOf, stepsPassed } from '#contract/verdict/steps.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { readSteps } from '../kata-files/read-kata.ts';
import { builtBySteps } from './follows-steps.ts';
import { applied, type Edit } from './mutants.ts';

/** The step's title, the rule that its check must name, and the mistake, as an edit to the finished step. */
export type StepMistake = readonly [title: string, rule: string, mistake: Edit];

/** `steps` are in JavaScript. */
export async function expectToFallShort(
  kata: string,
  steps: readonly (readonly Edit[])[],
  [title, rule, mistake]: StepMistake,
): Promise<void> {
  const index = (await readSteps(kata)).findIndex((step) => step.title === title);
  const source = applied([mistake], builtBySteps(kata, 'javascript', steps)[index + 1]!);
  const verdict = await judge.grade({ kata, language: 'javascript', source, seed: 1 });
  const shortfall = shortfallOf(verdict);
  expect(stepsPassed(verdict)?.passed).toBe(index);
  expect(shortfall?.kind === 'violation' && shortfall.violation.invariant).toBe(rule);
}
