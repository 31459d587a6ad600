/** The checks of the steps that the lessons of all elections share. steps.md has the steps' texts. */
import type { StepCheck } from '#grader/kit/stages.ts';
import type { Schedule } from '../world/schedule.ts';
import { beyondMs, cut, fault, pause, placedAt, schedule, stop } from './schedules/building-blocks.ts';

export interface ElectionCheck extends Omit<StepCheck, 'plays'> {
  /** The plainest first. None needs a later step. */
  schedules: readonly Schedule[];
}

type ByStage<T> = Partial<Record<'leader' | 'hand-over' | 'departures' | 'outages', T>>;

/** By stage: one for each of its steps but the last. See `Stage.lastCheck` for that one. */
export type ElectionChecks = ByStage<readonly ElectionCheck[]> & { last?: ByStage<ElectionCheck> };

/** What a node owes once it is told to stop. */
export const stoppingRules = ['handles-errors', 'leads-with-a-claim', 'follows-before-it-lets-go', 'stops'];

/** A lone node has no successor, who would need a watch or a greater token. */
export const stepsDownWhenStopped: ElectionCheck = {
  schedules: [schedule({ starts: [0], faults: [fault(placedAt, 'leader', stop)] })],
  rules: stoppingRules,
};

/** The leader need not find its way back yet. */
export const stepsDownByItself: ElectionCheck = {
  schedules: [cut(beyondMs), pause(beyondMs)].flatMap((effect) =>
    // The first fault comes before any renewal, and the second after one.
    [100, 2 * placedAt].map((at) => schedule({ starts: [0], drains: false, faults: [fault(at, 'leader', effect)] })),
  ),
  rules: ['handles-errors', 'steps-down-in-time'],
};
