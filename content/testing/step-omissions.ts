/** Tests that a learner who leaves out a step's main instruction is told so at that step. */
import { expect, test } from 'vitest';
import { leadOf } from '#contract/verdict/lead.ts';
import { asLesson, stepsPassed } from '#contract/verdict/steps.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { applied, type Edit } from './mutants.ts';

/** What is left out, the rule that the lesson must name, and the edits that take it out of the finished step. */
export type Omission = readonly [what: string, rule: string, ...edits: Edit[]];

/** `programs` come from `builtBySteps`, in JavaScript. `omissions` has one for each step, in order. */
export function testOmissions(kata: string, programs: readonly string[], omissions: readonly Omission[]): void {
  test(`every step of ${kata} has an omission`, () => expect(omissions).toHaveLength(programs.length - 1));

  for (const [passed, [what, rule, ...edits]] of omissions.entries())
    test(`step ${passed + 1} of ${kata} does not pass without ${what} @full`, async () => {
      const source = applied(edits, programs[passed + 1]!);
      const verdict = await judge.grade({ kata, language: 'javascript', source, seed: 1 });
      const lead = leadOf(asLesson(verdict));
      expect(stepsPassed(verdict)?.passed).toBe(passed);
      expect((lead?.cause ?? lead)?.invariant).toBe(rule);
    });
}
