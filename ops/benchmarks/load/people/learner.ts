/** What one learner does, and when. */
import { openSignIn } from './arrive.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Source } from '#ops/commands/demo/programs.ts';
import { checkGapMs } from './checker.ts';
import { type Habits, intervals, shareOfServerRuns, type HabitStep, steps } from './habits.ts';
import { digestOf, noteError } from './ledger.ts';
import { chooseProgram, type Programs } from './programs.ts';
import type { Seat } from './seat.ts';
import { pause, retryMs, visit } from './visit.ts';
import { openWorkbench, type Workbench } from './workbench.ts';

export interface Learner extends Seat, Programs {
  random: Random;
  /** Makes every text unique. */
  edit(program: Source): Source;
}

export interface Lesson {
  habits: Habits;
  /** Once it aborts, nobody starts anything new. */
  over: AbortSignal;
  /** An exam's, since 1970. */
  deadlineMs?: number;
}

/** An editor saves this long before a deadline, even if its learner is still typing (deadline-saves.ts). */
export const lastSaveMs = 700;

/** The workbench, which is reloaded, or one of the other pages, which open beside it. */
export const pagesOf = (learner: Learner, workbench: Workbench): (() => Promise<void>)[] => [
  () => workbench.reload(),
  ...learner.tour.others.map((other) => () => visit(learner, other)),
];

/** Arrives within `withinMs`, and tries until the editor is open. Resolves to nothing if the lesson is `over` first. */
export async function sitDown(learner: Learner, withinMs: number, over: AbortSignal): Promise<Workbench | void> {
  for (let ms = learner.random.below(withinMs); await pause(ms, over); ms = retryMs) {
    const opened = await openSignIn(learner)
      .then(() => openWorkbench(learner))
      .catch((error: unknown) => noteError(learner.ledger, 'start', error));
    if (opened) return opened;
  }
}

/** Resolves once the lesson is over and the learner has every answer. Failures go into the ledger. */
export async function work(
  learner: Learner,
  workbench: Workbench,
  { habits, over, deadlineMs }: Lesson,
): Promise<void> {
  const { ledger, random, language, solution, edit } = learner;
  let program = chooseProgram(learner, random);
  let text = edit(program);
  workbench.check(text);
  function type(): Source {
    text = edit(program);
    workbench.check(text);
    workbench.change(text);
    return text;
  }

  const take: Record<HabitStep, (random: Random) => Promise<void>> = {
    // We assume one hesitation in each burst of typing, so Go's editor asks for two checks per save.
    async save() {
      workbench.check(edit(program));
      if (await pause(checkGapMs, over)) type();
    },
    page: (random) => random.pick(pagesOf(learner, workbench))(),
    run: (random) => workbench.run(text, random.chance(shareOfServerRuns(language)) ? 'server' : 'browser'),
    async submission(random) {
      await workbench.submit(type(), program === solution);
      program = chooseProgram(learner, random);
    },
  };

  /** As in the browser, a step waits only for the previous one of its kind. */
  async function keepUp(step: HabitStep, random: Random): Promise<void> {
    let from = performance.now();
    for (const ms of intervals(habits, step, random)) {
      if (!(await pause(from + ms - performance.now(), over))) return;
      from = performance.now();
      await take[step](random).catch((error: unknown) => noteError(ledger, step, error));
    }
  }

  /** Everybody types to the last moment, so the deadline has a new draft to submit. */
  async function meetDeadline(atMs: number): Promise<void> {
    await pause(atMs - Date.now(), over);
    const last = { digest: digestOf(type().source), mustPass: program === solution };
    const isInTime = workbench.flush().then(() => Date.now() <= atMs + graceMs);
    for (const ms of [0, graceMs / 2]) setTimeout(() => void workbench.flush(), Math.max(0, atMs + ms - Date.now()));
    const id = await workbench.sitOut();
    ledger.waits.result.push(Date.now() - atMs);
    if (await isInTime) ledger.jobs.push({ id, ...last });
    else noteError(ledger, 'last save', 'no answer within the grace period');
  }

  const working = steps.map((step, index) => keepUp(step, random.split(index)));
  if (deadlineMs !== undefined)
    await meetDeadline(deadlineMs).catch((error: unknown) => noteError(ledger, 'deadline', error));
  await Promise.all(working);
  await workbench.flush();
}
