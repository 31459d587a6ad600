/** How one node's book begins, and how faults change it. */
import { faults, type NodeFaultKind } from '#contract/verdict/faults.ts';
import type { RaftDisk } from '../../world/protocol.ts';
import type { Entry } from '../../world/turn.ts';
import type { NodeBook, Turn } from './book-entries.ts';
import { catchUpMs } from './election-timers.ts';

const beginning: Entry = { event: 0, at: 0 };

/** A node's book before it starts: a follower that is down, with the term, vote and log on its disk. */
export function nodeBook(ids: readonly number[], index: number, disk: RaftDisk | null, scripted: boolean): NodeBook {
  return {
    index,
    id: ids[index] as number,
    scripted,
    up: false,
    paused: false,
    term: disk?.term ?? 0,
    vote: disk?.vote ?? -1,
    role: 'Follower',
    lastLogIndex: disk?.log.length ?? 0,
    lastLogTerm: disk?.log.at(-1) ?? 0,
    grants: 0,
    electableFrom: 0,
    electableBy: Infinity,
    reset: beginning,
    resetCause: 'started up',
    firmReset: beginning,
    firmCause: 'started up',
    beats: ids.map(() => -Infinity),
    pausedAt: 0,
    resumedAt: -Infinity,
    heardTerm: -1,
    rounds: [],
    waits: null,
    crash: null,
    tear: null,
  };
}

/** Records a fault that ran none of the node's code, by the condition that it leaves the node in. */
export function recordFault(turn: Turn, kind: NodeFaultKind): void {
  const { node, at } = turn;
  switch (faults[kind].leaves) {
    case 'down':
      node.up = false;
      node.paused = false;
      node.role = 'Follower';
      node.grants = 0;
      node.crash = turn;
      node.electableBy = Infinity;
      return;
    case 'paused':
      node.paused = true;
      node.pausedAt = at;
      return;
    case 'up':
      if (!node.paused) return;
      node.paused = false;
      node.resumedAt = at;
      // A node that counts ticks has counted none during the pause.
      node.electableBy = Math.max(node.electableBy + at - node.pausedAt, at + catchUpMs);
  }
}
