/**
 * How soon a session finds a violation, in schedules and CPU-bound time. It runs in this process, without a sandbox.
 */
import type { SessionResult, Suite } from '#contract/judge/judge-session.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';

export interface FirstViolation {
  /** Undefined if the session found none, because the mutant survived or crashed. */
  schedules: number | undefined;
  milliseconds: number;
  result: SessionResult;
}

export async function firstViolation(
  suite: Suite,
  source: string,
  seed: number,
  schedules: number,
): Promise<FirstViolation> {
  const session = suite.open(inProcessProgram(source, { inSteps: true }), { seed, schedules });
  const startedAt = performance.now();
  let found: { schedules: number; milliseconds: number } | undefined;
  for (;;) {
    const explored = session.exploring ? await inTime(session.exploring(1), suite) : session.explore(1);
    if (found === undefined && explored.broken > 0)
      found = { schedules: explored.schedules, milliseconds: performance.now() - startedAt };
    if (explored.finished) break;
  }
  const result = session.concluding ? await inTime(session.concluding(), suite) : session.conclude();
  return { schedules: found?.schedules, milliseconds: found?.milliseconds ?? performance.now() - startedAt, result };
}
