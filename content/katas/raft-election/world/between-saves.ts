/**
 * Crashes between two saves of one event. Nearly all such crashes are as harmless as one just before or after the
 * event, and chance would rarely find the others. So the judge crashes a node exactly when its disk holds half a change.
 */
import type { NodeStep } from '#grader/sim/world/schedule.ts';
import type { RaftDisk, RaftMessage } from './protocol.ts';
import type { Flaw, KnownNode, Tear, TurnOf } from './turn.ts';

/** A node that crashed between two saves restarts this much later, in virtual milliseconds. */
export const downMs = 1;

/** Follows the saves of the running event. */
export class Saves {
  /** What the event found on disk, and what it last saved. */
  #found: RaftDisk | null = null;
  #saved: RaftDisk | null = null;
  #flaw: Flaw | null = null;

  /** Whether the node crashes before it replaces `disk` with `next`. */
  crashesBefore(
    next: RaftDisk,
    disk: RaftDisk | null,
    step: NodeStep<RaftMessage, RaftDisk>,
    node: KnownNode,
  ): boolean {
    const saved = this.#saved;
    if (saved === null) this.#found = disk;
    // The restart after such a crash is spared, or it might never finish.
    else if (node.tear === null && !same(saved, next)) {
      if (!same(saved, this.#found)) this.#flaw = flawOf(saved, next, step, node);
      if (this.#flaw !== null) return true;
    }
    this.#saved = next;
    return false;
  }

  /** Ends the event. If it was cut short, gives its turn the state that the node had just saved, and says why. */
  end(turn: TurnOf): Tear | null {
    const flaw = this.#flaw;
    const saved = this.#saved;
    this.#saved = null;
    if (flaw === null || saved === null) return null;
    this.#flaw = null;
    const { term, vote } = turn.node;
    turn.cutShort = true;
    turn.term = saved.term;
    turn.vote = saved.vote;
    if (saved.term !== term) turn.role = 'Follower';
    return { event: turn.event, at: turn.at, flaw, saved, term, vote };
  }
}

const same = (one: RaftDisk, other: RaftDisk | null): boolean =>
  one.term === (other?.term ?? 0) && one.vote === (other?.vote ?? -1) && one.log.length === (other?.log.length ?? 0);

/** Why the node could not safely restart from what it has saved. Null if it could. */
function flawOf(
  saved: RaftDisk,
  next: RaftDisk,
  { received }: NodeStep<RaftMessage, RaftDisk>,
  node: KnownNode,
): Flaw | null {
  const { term, vote, log } = saved;
  if (term < node.term) return 'older-term';
  if (log.length < Math.min(node.lastLogIndex, next.log.length)) return 'lost-log';
  if (term === node.term && node.vote !== -1) return vote === node.vote ? null : 'lost-vote';
  const message = received?.message;
  const grants = message?.type === 'RequestVote' && message.term === term && message.sender === vote;
  const stands = vote === node.id && term > node.term && term !== message?.term;
  return vote === -1 || grants || stands ? null : 'stray-vote';
}
