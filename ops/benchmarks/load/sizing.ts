/** Computes from the costs of requests what a class needs, and how two versions compare. */
import type { Language } from '#contract/language/languages.ts';
import { pageProcessesMax, plannedBytes } from '#ops/server/pages/page-process-count.ts';
import type { Costs } from './costs.ts';
import { type CpuTime, cpuTimeOf, outsideSandbox, siteOf } from './cpu-time.ts';
import {
  examArrivalSeconds,
  habitsByName,
  type HabitsName,
  habitsNames,
  perSecond,
  shareOfServerRuns,
  shareOfSolutions,
  type HabitStep,
  steps,
} from './people/habits.ts';
import { examTargetsMs } from './targets.ts';

export interface Sizing {
  learners: number;
  habits: HabitsName;
  /** The cores that the work keeps busy, without headroom. */
  busyCores: number;
  /** These five are totals over all machines. */
  cores: number;
  machines: number;
  pageProcesses: number;
  slots: number;
  memoryGb: number;
}

/** The most that a core should be busy. The rest is for bursts, arrivals and instructors, and keeps waits short. */
export const mostBusy = 0.7;
export const coresPerMachine = 16;

const classSizes = [100, 500, 4000];

/** Milliseconds per second, for one learner who takes these steps, and sends this many jobs per run. */
function demandOf(costs: Costs, habits: HabitsName, taken: readonly HabitStep[], jobsPerRun: number): CpuTime {
  const rate = (step: HabitStep): number => perSecond(habitsByName[habits], step) * (step === 'run' ? jobsPerRun : 1);
  return cpuTimeOf((part) => taken.reduce((sum, step) => sum + rate(step) * costs[step].cpuMs[part], 0));
}

/** The pages that an exam adds: for signing in, and for the result before and after its verdict. */
const examPages = { start: 1, end: 2 };

/** One learner's demand at each of the times when it is highest. */
function peaksOf(costs: Costs, habits: HabitsName, language: Language): CpuTime[] {
  // After a failure, each run also sends a replay, which counts as another run.
  const steady = demandOf(costs, habits, steps, shareOfServerRuns(language) + 1 - shareOfSolutions);
  if (habits !== 'exam') return [steady];
  const { page, submission } = costs;
  const start = costs['exam-start']!;
  const endSeconds = examTargetsMs.lastVerdict / 1000;
  return [
    cpuTimeOf((part) => steady[part] + (start.cpuMs[part] + examPages.start * page.cpuMs[part]) / examArrivalSeconds),
    cpuTimeOf((part) => (submission.cpuMs[part] + examPages.end * page.cpuMs[part]) / endSeconds),
  ];
}

/** Assumes cores as fast as the measured ones, and the saves' full pace. Checks of Go use only idle slots. */
export function sizeFor(costs: Costs, learners: number, habits: HabitsName, language: Language): Sizing {
  const peaks = peaksOf(costs, habits, language);
  const demand = cpuTimeOf((part) => Math.max(...peaks.map((peak) => peak[part])));
  const busy = (ms: number): number => (learners * ms) / 1000;
  const needed = (ms: number): number => Math.max(1, Math.ceil(busy(ms) / mostBusy));
  const all = Math.max(...peaks.map((peak) => outsideSandbox(peak) + peak.sandbox));
  // A machine has one front and one worker, and each of them can use only one core. The front's hashes run beside
  // it, but count here too, which errs towards more machines for a huge exam.
  const machines = Math.max(
    needed(demand.front),
    needed(demand.worker),
    Math.ceil(needed(demand.pages) / pageProcessesMax),
    Math.ceil(needed(all) / coresPerMachine),
  );
  const perMachine = (ms: number): number => Math.max(machines, needed(ms));
  const pageProcesses = perMachine(demand.pages);
  const slots = perMachine(demand.sandbox);
  // A machine starts one page process for every two cores.
  const cores = Math.max(needed(all), 2 * pageProcesses);
  const bytes =
    machines * plannedBytes.base + (pageProcesses - machines) * plannedBytes.pageProcess + slots * plannedBytes.slot;
  const busyCores = Math.round(busy(all) * 10) / 10;
  return { learners, habits, busyCores, cores, machines, pageProcesses, slots, memoryGb: Math.ceil(bytes / 1e9) };
}

export const sizeClasses = (costs: Costs, language: Language): Sizing[] =>
  classSizes.flatMap((learners) => habitsNames.map((habits) => sizeFor(costs, learners, habits, language)));

export interface Compared {
  ownMs: number;
  otherMs: number;
  ratio: number;
}

export const compareBy = <Measured>(own: Measured, other: Measured, ms: (measured: Measured) => number): Compared => ({
  ownMs: ms(own),
  otherMs: ms(other),
  ratio: ms(own) / ms(other),
});

type Ratios = Record<'save' | 'page' | 'first-visit' | 'run' | 'submission' | 'job', Compared> & {
  'exam-start'?: Compared;
};

/**
 * What saves and pages cost the site, and a job's cost outside the sandbox. `job` is the mean over busy
 * learners' jobs if the server plays every run, so that it compares the same work in every version.
 */
export function compareCosts(own: Costs, other: Costs): Ratios {
  const by = (ms: (costs: Costs) => number): Compared => compareBy(own, other, ms);
  const jobsPerSecond = perSecond(habitsByName.busy, 'run') + perSecond(habitsByName.busy, 'submission');
  return {
    save: by(({ save }) => siteOf(save.cpuMs)),
    page: by(({ page }) => siteOf(page.cpuMs)),
    'first-visit': by((costs) => siteOf(costs['first-visit'].cpuMs)),
    ...(other['exam-start'] && { 'exam-start': by((costs) => siteOf(costs['exam-start']!.cpuMs)) }),
    run: by(({ run }) => outsideSandbox(run.cpuMs)),
    submission: by(({ submission }) => outsideSandbox(submission.cpuMs)),
    job: by((costs) => outsideSandbox(demandOf(costs, 'busy', ['run', 'submission'], 1)) / jobsPerSecond),
  };
}
