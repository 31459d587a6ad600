/** A cluster by hand: the player is the network, crashes nodes, and makes the kata's own moves. */
import type { Opening } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Steer } from '#grader/kit/world/steering.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Cluster } from './cluster.ts';
import { crashMoves, messageMoves, type MoveGroup } from './moves.ts';
import type { Opened } from './opening.ts';
import { type Findings, positionOf } from './position.ts';
import type { GameWords } from './words.ts';

interface ClusterGame<M, D, S, C> {
  /** Throws through `cannotReplay` if a counterexample's schedule is malformed. */
  open(subject: Subject, opening: Opening): Steps<Opened<C>>;
  /** The kata's own moves. */
  movesOf(cluster: C): MoveGroup;
  findingsOf(cluster: C): Findings;
  words: GameWords<M, D, S>;
}

export function steerOf<M, D, S, C extends Cluster<M, D, S>>(game: ClusterGame<M, D, S, C>): Steer {
  const { open, movesOf, findingsOf, words } = game;
  const groupsOf = (cluster: C): MoveGroup[] => [movesOf(cluster), crashMoves(cluster)];
  return function* (subject, { opening, moves }) {
    const { cluster, ...note } = yield* open(subject, opening);
    for (const [index, name] of cluster.crash ? [] : moves.entries()) {
      const rows = [...messageMoves(cluster, words), ...groupsOf(cluster).flatMap(({ choices }) => choices)];
      const chosen = rows.flatMap(({ offers }) => offers).find(({ move }) => move === name);
      if (!chosen || cluster.crash) return { kind: 'impossible', index };
      cluster.move += 1;
      yield* chosen.make();
    }
    const position = { ...positionOf(cluster, groupsOf(cluster), words), ...findingsOf(cluster), ...note };
    return { kind: 'position', position };
  };
}
