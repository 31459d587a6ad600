/** Plays a pinned schedule on a correct program, for a page that shows the execution. */
import { traceForOthers } from '#contract/verdict/for-others.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Judge } from '#grader/judge.ts';

export type Grader = Pick<Judge, 'grade'>;

/** Throws unless the replay puts its own rule to the test, and breaks none. `rule` is that rule's title. */
export async function replayCorrect(
  judge: Grader,
  request: Parameters<Grader['grade']>[0],
): Promise<{ rule: string; trace: Trace }> {
  const tested = request.replay?.invariant;
  const verdict = await judge.grade(request);
  const isClean = verdict.kind === 'passed' && verdict.bonusViolations.length === 0;
  const rule = isClean && verdict.rules?.find(({ id, outcome }) => id === tested && outcome === 'held');
  if (!rule) throw new Error(`The program for ${request.kata} must keep ${tested}: ${JSON.stringify(verdict)}`);
  return { rule: rule.title, trace: traceForOthers(verdict.sample) };
}
