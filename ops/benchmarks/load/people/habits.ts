/** How often learners do each thing. */
import { isFurtherLanguage } from '#content/testing/solutions.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Random } from '#grader/sim/random.ts';

export const steps = ['save', 'page', 'run', 'submission'] as const;
export type HabitStep = (typeof steps)[number];

export interface Habits {
  /** The shortest and longest intervals, in seconds. */
  every: Record<HabitStep, readonly [number, number]>;
  /** When learners arrive for a lesson of this length, in seconds from its start. They begin work at once. */
  arrival(seconds: number): readonly [number, number];
}

export const habitsNames = ['busy', 'calm', 'exam'] as const;
export type HabitsName = (typeof habitsNames)[number];

const calmly: Habits['every'] = { save: [8, 12], page: [20, 40], run: [90, 150], submission: [240, 360] };

export const examArrivalSeconds = 60;

export const habitsByName: Record<HabitsName, Habits> = {
  busy: {
    every: { save: [2, 5], page: [20, 40], run: [30, 60], submission: [60, 90] },
    arrival: (seconds) => [0, Math.min(30, seconds / 2)],
  },
  calm: {
    every: calmly,
    // Before the start, or most of the lesson would have only part of the class.
    arrival: (seconds) => [-Math.min(120, seconds), 0],
  },
  exam: {
    // One in five of a calm learner's pages is a reload of the workbench, and an exam closes the others.
    every: { ...calmly, page: [100, 200] },
    arrival: (seconds) => [0, Math.min(examArrivalSeconds, seconds / 2)],
  },
};

export const shareOfSolutions = 1 / 3;
/** Of the programs that fail. The others are whole, but for one bug. */
export const shareOfHalfBuilt = 3 / 4;

/**
 * Browsers play TypeScript's and JavaScript's runs, but leave endless loops and code that does not load to the server.
 * That share is an assumption, like the habits.
 */
export const shareOfServerRuns = (language: Language): number => (isFurtherLanguage(language) ? 1 : 1 / 10);

/** For one learner. */
export const perSecond = ({ every }: Habits, step: HabitStep): number => 2 / (every[step][0] + every[step][1]);

/**
 * The milliseconds before each step of one kind. Learners are already at work, so the first step comes after a fraction
 * of an interval, and a lesson shorter than the interval still shows the steady rate.
 */
export function* intervals({ every }: Habits, step: HabitStep, random: Random): Generator<number, never> {
  const next = (): number => random.between(every[step][0] * 1000, every[step][1] * 1000);
  yield next() * random.fraction();
  for (;;) yield next();
}
