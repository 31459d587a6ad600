/** Proves a toolchain before learners meet it: the real judge must pass a solution, and fail a mutant for its bug. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { OperatorError } from '#contract/command/failure.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createJudge, type Judge } from '#grader/judge.ts';
import { untilAborted } from '#ops/server/stop-signal.ts';

/** It has timers, crashes and randomness, so it needs every hook in Go's runtime. */
const kata = 'raft-election';
const seed = 1;

/** Throws an OperatorError unless both verdicts are right. */
export async function proveGo(log: (line: string) => void, signal: AbortSignal): Promise<void> {
  log('Judging a solution and a mutant in Go …');
  const failures: string[] = [];
  const judge = createJudge({ katas: suiteFiles(), children: 1, log: (line) => failures.push(line) });
  try {
    const fault = await Promise.race([findFault(judge, log), untilAborted(signal)]);
    signal.throwIfAborted();
    if (fault === undefined) return;
    const cause = failures[0] === undefined ? '' : ` (${failures[0].split('\n')[0]})`;
    throw new OperatorError(`Go does not work here, because ${fault}${cause}.`);
  } finally {
    await judge.close();
  }
}

/** Undefined if there is none. */
export async function findFault(judge: Pick<Judge, 'grade'>, log: (line: string) => void): Promise<string | undefined> {
  const grade = (source: string): Promise<Verdict> => judge.grade({ kata, language: 'go', source, seed });
  const solution = solutionsOf(kata, 'go')[0]!;
  const right = await grade(solution.source);
  if (right.kind !== 'passed') return `the solution ${solution.file} got the verdict ${right.kind}`;
  log(`  ${solution.file} passes ${right.schedules.toLocaleString('en-GB')} schedules.`);

  const mutant = (await mutantsOf(kata, 'go')).find(({ leads }) => leads)!;
  const wrong = await grade(mutant.source);
  if (wrong.kind !== 'failed' || !wrong.violations.some(({ invariant }) => invariant === mutant.killedBy))
    return `the mutant ${mutant.file} got the verdict ${wrong.kind} without breaking ${mutant.killedBy}`;
  log(`  ${mutant.file} breaks ${mutant.killedBy}, as it should.`);
  return undefined;
}
