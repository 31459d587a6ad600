/** Judges edited solutions in the test's own process. */
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import type { LocatedViolation, SessionResult } from '#contract/judge/judge-session.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { checkedSteps } from '#grader/kit/testing/checked-steps.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import suite from '../index.ts';

export const figureTwoWith = (...edits: Edit[]): string =>
  applied(edits, solutionsOf('raft-log').find(({ file }) => file === 'figure-two.ts')!.source);

export async function judged(source: string, seeded = byDepth(60, 3_000)): Promise<SessionResult> {
  const session = suite.open(inProcessProgram(source, { inSteps: true }), {
    seed: 1,
    schedules: suite.directed + seeded,
  });
  await inTime(session.exploring(Infinity));
  return { ...(await inTime(session.concluding())), steps: await inTime(checkedSteps(session.checking)) };
}

export const leadIn = (result: SessionResult): LocatedViolation | undefined =>
  result.kind === 'explored' ? result.violations.find(({ lead }) => lead) : undefined;
