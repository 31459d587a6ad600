/** Writes out every decision that an execution took. Shrinking starts from this form, and a replay plays it. */
import type { WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate } from '#grader/sim/world/schedule.ts';
import type { RaftSchedule, ScriptedMessage } from './schedule.ts';

/** What an execution added to its schedule. */
export interface Decisions {
  fates: readonly Fate[];
  /** The faults that triggers caused. */
  injected: readonly WorldFault[];
  /** The messages that scripted peers sent. */
  said: readonly ScriptedMessage[];
  /** When it ended, in virtual milliseconds. */
  endedAt: number;
}

/**
 * Replaces chance, triggers and scripted moves with their results. Unless liveness is checked, it ends at `endedAt`.
 */
export function writtenOut(schedule: RaftSchedule, { fates, injected, said, endedAt }: Decisions): RaftSchedule {
  const { world, liveness } = schedule;
  const peers: RaftSchedule['peers'] =
    schedule.peers.kind === 'submission' ? schedule.peers : { kind: 'replayed', messages: said };
  return {
    world: {
      ...world,
      fates,
      faults: [...world.faults, ...injected].sort((a, b) => a.at - b.at),
      moments: peers.kind === 'replayed' ? peers.messages.map((message) => message.at) : [],
      endAt: liveness === null ? endedAt : world.endAt,
    },
    triggers: [],
    peers,
    liveness,
  };
}
