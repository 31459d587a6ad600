/** Plays one scenario in this process, for tests that need no whole verdict. */
import type { KitSuite } from '#grader/kit/suite.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';

/** By broken rule: its first sentence in the scenario's directed schedules. */
export async function brokenIn(suite: KitSuite, scenario: string, source: string): Promise<Record<string, string>> {
  const subject = subjectOf(inProcessProgram(source));
  const broken: Record<string, string> = {};
  for (const play of suite.scenarios.find(({ id }) => id === scenario)!.directed) {
    const outcome = await inTime(play.attempt(subject, silent));
    if (outcome.kind === 'crashed') throw outcome.crash;
    for (const [rule, { message }] of outcome.findings) broken[rule] ??= message;
  }
  return broken;
}
