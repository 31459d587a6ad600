// @slow
/** The lessons of the folders that we ship. ops/commands/kata/shipped.test.ts tries their solutions on the checks. */
import { expect, test } from 'vitest';
import { builtBySteps, expectToFollowSteps, sharesOfSteps } from '#content/testing/follows-steps.ts';
import * as broadcast from './testing/broadcast-by-steps.ts';
import * as register from './testing/register-by-steps.ts';

test.for([
  ['causal-broadcast', 'javascript', ' @full', broadcast.javascript],
  ['causal-broadcast', 'python', ' @full', broadcast.python],
  ['causal-broadcast', 'go', ' @go @full', broadcast.go],
  ['quorum-register', 'javascript', ' @full', register.javascript],
] as const)(
  'a learner who follows the steps of %s in %s gains one at a time%s',
  { timeout: 600_000 },
  async ([kata, language, , edits]) => {
    const programs = builtBySteps(kata, language, edits);
    expect(Math.max(...(await sharesOfSteps(language, programs)))).toBeLessThanOrEqual(1 / 3);
    await expectToFollowSteps(kata, language, programs);
  },
);
