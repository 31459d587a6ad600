/** Raft by hand: the player is the network, and decides when timers fire and nodes crash. */
import type { Game, Steered } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { make, movesOf } from './moves.ts';
import { open } from './opening.ts';
import { positionOf } from './position.ts';

export default function* steer(subject: Subject, { opening, moves }: Game): Steps<Steered> {
  const { cluster, ...note } = yield* open(subject, opening);
  for (const [index, name] of cluster.crash ? [] : moves.entries()) {
    const move = movesOf(cluster).find((one) => one.name === name);
    if (!move) return { kind: 'impossible', index };
    yield* make(cluster, move);
  }
  return { kind: 'position', position: { ...positionOf(cluster), ...note } };
}
