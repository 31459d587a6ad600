/** Runs the suite on a program in this process. The program's microtasks run between the suite's steps. */
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import suite from '../index.ts';

/** Explores the schedules with a source, and returns the session's result. Static checks do not run. */
export async function judge(source: string, { seed = 1, schedules = suite.directed + 20 } = {}) {
  const session = suite.open(inProcessProgram(source), { seed, schedules });
  await inTime(session.exploring(Infinity));
  return inTime(session.concluding());
}

/** The broken rules other than bonuses, each as "id: message", or the error if the program crashed. */
export async function brokenBy(source: string, options?: { seed?: number; schedules?: number }): Promise<string[]> {
  const result = await judge(source, options);
  if (result.kind === 'crashed') return [`crashed: ${result.error}`];
  return result.violations.filter(({ bonus }) => !bonus).map(({ invariant, message }) => `${invariant}: ${message}`);
}

/** Plays the visible scenario with a source, as Run does. */
export const run = (source: string) => inTime(suite.running(inProcessProgram(source), { seed: 1 }));
