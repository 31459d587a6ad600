/**
 * A schedule of rounds follows the node instead of the clock. Its start begins the first round, and each of its
 * elections drops the rest of one round and begins the next. So a cue meets the same role, however the node draws.
 */
import type { RaftDisk } from '#content/katas/raft-election/world/protocol.ts';
import { gentle } from '../directed-clusters.ts';
import { node, saved } from '../directed-nodes.ts';
import { spreadSeed } from '../directed-timers.ts';
import type { Cue, Line, RaftSchedule, Round } from '../schedule.ts';

const line =
  (type: Line['type'], granted = false, log: Line['log'] = 'equal') =>
  (from: number, termOffset = 0): Line => ({ from, type, granted, termOffset, log });
export const asks = line('RequestVote');
export const asksInVain = line('RequestVote', false, 'shorter');
export const votes = line('RequestVoteReply', true);
export const refuses = line('RequestVoteReply');
export const beats = line('AppendEntries');
export const accepts = line('AppendEntriesReply', true);
export const rejects = line('AppendEntriesReply');

/** By then, the peers have the requests of the round's election. The fraction keeps cues off a ticker's ticks. */
export const askedAt = gentle.delayMinMs + 0.3;

/** The lines arrive a millisecond apart. */
export const said = (at: number, ...lines: Line[]): Cue[] =>
  lines.map((line, nth) => ({ kind: 'say', at: at + nth, line }));

/** Earlier terms are left free for stale messages. */
export const inTerm9: RaftDisk = { ...saved, term: 9 };

/** Longer than any round, and than the timeout that follows it. */
const roundMsMax = 1_500;

/** The execution ends with the election that follows the last round. */
export function inRounds(ids: readonly number[], rounds: readonly Round[], disk = inTerm9): RaftSchedule {
  const schedule = node({
    size: ids.length,
    // It also fixes the draws of `Math.random`.
    seed: spreadSeed,
    endAt: Math.min(60_000, rounds.length * roundMsMax),
    disk,
    network: { ...gentle, delayMaxMs: gentle.delayMinMs },
  });
  return { ...schedule, world: { ...schedule.world, ids }, peers: { kind: 'cued', rounds } };
}
