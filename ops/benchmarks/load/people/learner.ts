/** What one learner does, and when. */
import type { Random } from '#grader/sim/random.ts';
import type { Source } from '#ops/commands/demo/programs.ts';
import { type Habits, intervals, shareOfServerRuns, shareOfSolutions, type Step, steps } from './habits.ts';
import { noteError } from './ledger.ts';
import { pause, retryMs, visit } from './visit.ts';
import { openWorkbench, type Seat, type Workbench } from './workbench.ts';

export interface Learner extends Seat {
  random: Random;
  solution: Source;
  mistakes: readonly Source[];
  /** Makes every text unique, so that it can be identified in the database. */
  edit(program: Source): Source;
}

export interface Lesson {
  habits: Habits;
  /** Everybody arrives within this time. */
  arrivalMs: number;
  /** Once it aborts, nobody starts anything new. */
  over: AbortSignal;
}

/** The workbench, which is reloaded, or one of the other pages, which open beside it. */
export const pagesOf = (learner: Learner, workbench: Workbench): (() => Promise<void>)[] => [
  () => workbench.reload(),
  ...learner.tour.others.map((other) => () => visit(learner, other)),
];

/** Resolves once the lesson is over and the learner has every answer. Failures go into the ledger. */
export async function work(learner: Learner, { habits, arrivalMs, over }: Lesson): Promise<void> {
  const { ledger, random, solution, mistakes, edit } = learner;
  let opened: Workbench | void = undefined;
  for (let ms = random.below(arrivalMs); !opened && (await pause(ms, over)); ms = retryMs)
    opened = await openWorkbench(learner).catch((error: unknown) => noteError(ledger, 'start', error));
  if (!opened) return;
  const workbench = opened;

  const choose = (random: Random): Source => (random.chance(shareOfSolutions) ? solution : random.pick(mistakes));
  let program = choose(random);
  const take: Record<Step, (random: Random) => Promise<void> | void> = {
    save: () => workbench.change(edit(program)),
    page: (random) => random.pick(pagesOf(learner, workbench))(),
    run: (random) => (random.chance(shareOfServerRuns) ? workbench.runOnServer(edit(program)) : undefined),
    async submission(random) {
      const text = edit(program);
      workbench.change(text);
      await workbench.submit(text, program === solution);
      program = choose(random);
    },
  };

  /** As in the browser, a step waits only for the previous one of its kind. */
  async function keepUp(step: Step, random: Random): Promise<void> {
    let from = performance.now();
    for (const ms of intervals(habits, step, random)) {
      if (!(await pause(from + ms - performance.now(), over))) return;
      from = performance.now();
      await take[step](random)?.catch((error: unknown) => noteError(ledger, step, error));
    }
  }
  await Promise.all(steps.map((step, index) => keepUp(step, random.split(index))));
  await workbench.flush();
}
