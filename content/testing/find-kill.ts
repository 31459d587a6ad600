/**
 * The cheap way to kill a mutant: play its suite in this process, and stop as soon as the named rule breaks. Most of a
 * verdict's time goes into the other schedules, and into shrinking the counterexamples.
 */
import type { JudgeSession, Program } from '#contract/judge/judge-session.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import type { Mutant } from './mutants.ts';

export interface KillSearch {
  suite: KitSuite;
  /** How many schedules the judge plays. */
  schedules: number;
  /** The index of the first schedule to play. Default: 0. */
  from?: number;
}

const seed = 7301;

/**
 * The index of the judge's first schedule in which the mutant breaks its rule. If this finds none, only the judge can
 * tell whether the mutant survives.
 */
export async function findKill(
  { source, killedBy }: Pick<Mutant, 'source' | 'killedBy'>,
  { suite, schedules, from = 0 }: KillSearch,
): Promise<number | undefined> {
  // Only the judge runs static checks, and only its sandbox has a virtual clock.
  if (!suite.rules.includes(killedBy) || /\bDate\b/.test(source)) return undefined;
  const session = await openAt(from, suite, inProcessProgram(source, { inSteps: true }));
  let brokenBefore = 0;
  for (let index = from; index < schedules; index++) {
    const { broken, finished } = await inTime(session.exploring(1), suite);
    if (broken > brokenBefore) {
      const { rules } = await inTime(session.concluding(), suite);
      if (rules?.some(({ id, outcome }) => id === killedBy && outcome === 'broken')) return index;
    }
    if (finished) break;
    brokenBefore = broken;
  }
  return undefined;
}

const skipped = new Error('This schedule is skipped');

/**
 * Opens a session whose next schedule has this index. The judge has no option for that, and needs none. But it reseeds
 * the program before each schedule, so throwing there uses the schedule up unplayed.
 */
async function openAt(index: number, suite: KitSuite, program: Program): Promise<Required<JudgeSession>> {
  let isSkipping = false;
  const reseed: Program['reseed'] = (programSeed) => {
    if (isSkipping) throw skipped;
    program.reseed(programSeed);
  };
  // Without effort, a session shrinks nothing. Without a budget, it plays the remaining directed schedules even
  // if another rule breaks first.
  const session = suite.open({ ...program, reseed }, { seed, schedules: Infinity, effort: 0 });
  // This asks the program which stages it has started.
  await inTime(session.exploring(0), suite);
  isSkipping = true;
  for (let left = index; left > 0; left--) {
    try {
      session.explore(1);
    } catch (error) {
      if (error !== skipped) throw error;
    }
  }
  isSkipping = false;
  return session;
}
