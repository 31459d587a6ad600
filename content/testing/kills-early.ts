/**
 * The cheap way to kill a mutant: play its suite in this process, and stop as soon as the named rule breaks. Most of a
 * verdict's time goes into what follows, which is searching for further rules and shrinking their counterexamples.
 */
import type { Suite } from '#contract/judge/judge-session.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import type { Mutant } from './mutants.ts';

/**
 * Whether the mutant breaks its rule in the first schedules that the judge would play with this seed. If not, only the
 * judge can tell whether it survives.
 */
export async function killsEarly(kata: JudgedKata, { source, killedBy }: Mutant, seed: number): Promise<boolean> {
  const { default: suite } = (await import(kata.suiteFile)) as { default: Suite };
  // Only the judge runs static checks, and only its sandbox has a virtual clock.
  if (!suite.rules.includes(killedBy) || /\bDate\b/.test(source)) return false;
  // Without effort, a session shrinks nothing. Without a number of schedules it has no budget of events, and so plays
  // the remaining directed schedules even if another rule breaks first.
  const session = suite.open(inProcessProgram(source, { inSteps: true }), { seed, schedules: Infinity, effort: 0 });
  for (let brokenBefore = 0; ;) {
    const { schedules, broken, finished } = session.exploring
      ? await inTime(session.exploring(1), suite)
      : session.explore(1);
    if (broken > brokenBefore) {
      const { rules } = session.concluding ? await inTime(session.concluding(), suite) : session.conclude();
      if (rules?.some(({ id, outcome }) => id === killedBy && outcome === 'broken')) return true;
    }
    if (finished || schedules >= kata.schedules) return false;
    brokenBefore = broken;
  }
}
