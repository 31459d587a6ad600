/** Falsifies stamps in all the ways that a faulty clock would. */
import type { Random } from '#grader/sim/random.ts';
import { type Claim, type Schedule, timesOf } from '../../world/schedule.ts';
import type { Stamp } from '../../world/stamp.ts';
import { givenBy } from './given-trace.ts';
import { writtenOut } from './written-out.ts';

/** Gives a few of the schedule's events wrong stamps, or most of them. Returns a schedule without events unchanged. */
export function tampered(random: Random, seeded: Schedule): Schedule {
  const schedule = writtenOut(seeded);
  const times = timesOf(schedule);
  if (times.length === 0) return schedule;
  const { stamps } = givenBy(schedule);
  const claims = new Map<number, Claim>();
  for (let left = random.pick([1, 2, 3, times.length, 2 * times.length]); left > 0; left--) {
    const event = random.below(times.length);
    const at = times[event]!;
    claims.set(at, { at, ...claims.get(at), ...lie(random, stamps[event]!, random.pick(stamps)) });
  }
  return { ...schedule, claims: [...claims.values()] };
}

function lie(random: Random, truth: Stamp, other: Stamp): Omit<Claim, 'at'> {
  const entry = random.chance(0.4) ? truth.vector.length - 1 : random.below(truth.vector.length);
  const moved = (by: number) => truth.vector.with(entry, Math.max(0, truth.vector[entry]! + by));
  switch (random.below(8)) {
    case 0:
      return { lamport: Math.max(0, truth.lamport - random.between(1, 3)) };
    case 1:
      return { lamport: truth.lamport + random.between(1, 4) };
    case 2:
      return { lamport: other.lamport };
    case 3:
      return { vector: moved(-random.between(1, 2)) };
    case 4:
      return { vector: moved(random.between(1, 3)) };
    case 5:
      return { vector: [...other.vector] };
    case 6:
      return { vector: truth.vector.map(() => 0) };
    default:
      return { lamport: other.lamport, vector: [...other.vector] };
  }
}
