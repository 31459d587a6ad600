/** The schedules that a session plays, in order: directed ones first, scenario by scenario, then seeded ones. */
import { randomOf } from '#grader/sim/random.ts';
import type { Play, Scenario } from './scenario.ts';

/** A schedule, and the seed of the program's `Math.random` and `Date` in it. A counterexample keeps that seed. */
export interface Scheduled {
  play: Play;
  seed: number;
}

export const directedCountOf = (scenarios: readonly Scenario[]): number =>
  scenarios.reduce((sum, scenario) => sum + scenario.directed.length, 0);

/**
 * Returns the schedule at each index, or null if its scenario is `unplayed`. Each has its own random stream, so none
 * depends on those before it.
 */
export function schedulesOf(
  scenarios: readonly Scenario[],
  sessionSeed: number,
  unplayed: ReadonlySet<Play['plan']> = new Set(),
): (index: number) => Scheduled | null {
  const root = randomOf(sessionSeed);
  const directed = scenarios.flatMap((scenario) => scenario.directed);
  const shares = scenarios.flatMap((scenario) => new Array<Scenario>(scenario.share).fill(scenario));
  return (index) => {
    const random = root.split(index);
    const seed = random.uint32();
    const fixed = directed[index];
    if (fixed) return unplayed.has(fixed.plan) ? null : { play: fixed, seed };
    const scenario = random.pick(shares);
    return unplayed.has(scenario.plan) ? null : { play: scenario.seeded(random), seed };
  };
}

/** Finds the index of the schedule with this seed, among a session's first `count`. Builds no schedule. */
export function indexOfSeed(sessionSeed: number, seed: number, count: number): number | undefined {
  const root = randomOf(sessionSeed);
  for (let index = 0; index < count; index++) if (root.split(index).uint32() === seed) return index;
  return undefined;
}
