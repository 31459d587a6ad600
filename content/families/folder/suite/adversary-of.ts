import { OneFault } from './one-fault.ts';
import type { Adversary } from './play/adversary.ts';
import type { Kata } from './play/context.ts';
import type { Script } from './play/script.ts';
import { Failovers } from './schedules/failovers.ts';
import { Follower } from './schedules/follower.ts';
import { LeaderChanges } from './schedules/leaders/leader-changes.ts';
import { LongCut } from './schedules/long-cuts.ts';
import { mixOf } from './schedules/mix.ts';
import { ListedRequests } from './schedules/random/listed-requests.ts';
import { RandomFaults } from './schedules/random/random-faults.ts';
import { NoRequests, SceneRequests } from './schedules/random/timed-requests.ts';
import { Traffic } from './schedules/random/traffic.ts';
import { SceneFollower, type SceneSchedule, stagedScene } from './schedules/scenes.ts';
import type { Seeded } from './schedules/seeded.ts';

/** A style whose stage lacks the faults that it needs becomes a short schedule. */
export function adversaryOf(kata: Kata, schedule: Seeded | Script | SceneSchedule): Adversary {
  if (schedule.kind === 'scene') return new SceneFollower(stagedScene(kata, schedule.id));
  if (schedule.kind === 'script') return new Follower(schedule);
  const mix = mixOf(kata.description, schedule);
  if (schedule.requestsMax !== undefined) return new OneFault(kata, mix, schedule);
  if (schedule.requests !== undefined) return new RandomFaults(mix, new ListedRequests(mix, kata, schedule.requests));
  if (schedule.workload !== undefined) return new RandomFaults(mix, new SceneRequests(mix, kata, schedule.workload));
  const { style, faults } = mix;
  const mayLose = faults.has('loss') || faults.has('partitions');
  if (style === 'isolation' || (style === 'partition' && mayLose)) return new LongCut(kata, mix);
  if (style === 'failovers' && mayLose && mix.cluster.ids.length > 1) return new Failovers(kata, mix);
  if (style === 'leaders' && (mayLose || faults.has('reordering'))) return new LeaderChanges(kata, mix);
  const isAllAnswered = kata.signatures.operations.values().every(({ reply }) => reply);
  if (style === 'sequence' && !(faults.has('restarts') && isAllAnswered))
    return adversaryOf(kata, { ...schedule, style: 'short' });
  return new RandomFaults(mix, kata.signatures.operations.size > 0 ? new Traffic(mix, kata) : new NoRequests(mix));
}
