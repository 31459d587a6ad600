/** What one learner does, and when. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../grader/sim/random.ts';
import type { Source } from '../demo/programs.ts';
import type { Browser } from './browser.ts';
import { type Ledger, noteError, timed } from './ledger.ts';
import { openWorkbench } from './workbench.ts';

export interface Learner {
  name: string;
  browser: Browser;
  random: Random;
  solution: Source;
  mistakes: readonly Source[];
}

export interface Lesson {
  ledger: Ledger;
  /** Everybody arrives within this time. */
  arrivalMs: number;
  /** Once it aborts, nobody starts anything new. */
  over: AbortSignal;
}

/** The shortest and longest intervals, in seconds. */
const habits = { save: [2, 5], page: [20, 40], run: [30, 60], submit: [60, 90] } as const;
const shareOfSolutions = 1 / 3;

/** Pages that learners visit besides the workbench. */
export const otherPages = ['/', '/attempts', '/standing', '/concepts'];

/** Resolves once the lesson is over and the learner has every answer. Failures go into the ledger. */
export async function work({ name, browser, random, solution, mistakes }: Learner, lesson: Lesson): Promise<void> {
  const { ledger, over } = lesson;
  await pause(random.below(lesson.arrivalMs));
  const bench = await openWorkbench(browser, solution.kata, ledger).catch((error) => noteError(ledger, 'start', error));
  if (!bench) return;
  void bench
    .listen()
    .catch((error: unknown) => error)
    .then((error) => over.aborted || noteError(ledger, 'attempt’s event stream', error ?? 'ended'));

  const choose = (random: Random): Source => (random.chance(shareOfSolutions) ? solution : random.pick(mistakes));
  let program = choose(random);
  let edits = 0;
  /** Every text is unique, so that it can be identified in the database. */
  const edited = (): Source => ({ ...program, source: `${program.source}\n// ${name}, edit ${(edits += 1)}\n` });

  const steps: Record<keyof typeof habits, (random: Random, sinceMs: number) => Promise<void>> = {
    save: (_random, sinceMs) => bench.save(edited(), sinceMs),
    page: (random) => timed(ledger, 'page', () => browser.load(random.pick([bench.path, ...otherPages]))),
    run: () => bench.run(edited()),
    async submit(random) {
      await bench.submit(edited(), program === solution);
      program = choose(random);
    },
  };

  /** As in the browser, a step waits only for the previous one of its kind. */
  async function keepUp(habit: keyof typeof habits, random: Random): Promise<void> {
    const [least, most] = habits[habit];
    const interval = (): number => random.between(least * 1000, most * 1000);
    // Learners are already at work, so the first step comes after a fraction of the interval.
    let [from, ms] = [performance.now(), interval() * random.fraction()];
    while (await pause(Math.max(0, from + ms - performance.now()), true, { signal: over }).catch(() => false)) {
      from = performance.now();
      await steps[habit](random, ms).catch((error: unknown) => noteError(ledger, habit, error));
      ms = interval();
    }
  }
  const all = Object.keys(habits) as (keyof typeof habits)[];
  await Promise.all(all.map((habit, index) => keepUp(habit, random.split(index))));
}
