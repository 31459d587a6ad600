/** What the peers that the judge plays do in a random schedule. */
import type { Random } from '#grader/sim/random.ts';
import { heartbeat, refusal, request } from './directed-nodes.ts';
import type { PeerBehaviour, Move } from './schedule.ts';

/** Answers this slow can arrive an election late. */
const slowMs = 400;

export function seededBehaviour(random: Random, size: number): PeerBehaviour {
  const behaviour = {
    grant: random.pick([0, 0.3, 0.5, 0.7, 1]),
    higher: random.pick([0, 0, 0.05, 0.2]),
    lost: random.pick([0, 0.2]),
    twice: random.pick([0, 0.3, 0.6]),
    delayMaxMs: random.pick([10, 60, slowMs, 2 * slowMs]),
  };
  if (random.chance(0.7)) return behaviour;
  // Random moves seldom hit the short time in which the node counts its votes, so a rival aims at it.
  const rival = random.between(1, size - 1);
  const afterMs = random.pick([1, 5, 30]);
  const retort = random.pick([
    heartbeat(afterMs, rival),
    heartbeat(afterMs, rival, 1),
    request(afterMs, rival, 1, 'shorter'),
  ]);
  return { ...behaviour, retorts: [retort] };
}

/** In the order of their times. A slow pace leaves the node time to stand and to lead. */
export function seededMoves(random: Random, size: number, endAt: number, behaviour: PeerBehaviour): Move[] {
  const pace = random.pick([20, 50, 120, 300, 700]);
  const moves: Move[] = [];
  const odds = {
    requests: random.pick([0.2, 0.5, 0.8]),
    older: random.pick([0, 0.15, 0.4]),
    higher: random.pick([0.05, 0.2, 0.5]),
  };
  for (let at = random.between(1, pace); at < endAt; at += random.between(1, 2 * pace)) {
    const kind = random.fraction();
    const move: Move = {
      at,
      from: random.between(1, size - 1),
      type: random.chance(odds.requests) ? 'RequestVote' : 'AppendEntries',
      termOffset:
        kind < odds.older ? -random.between(1, 2) : kind < odds.older + odds.higher ? random.between(1, 3) : 0,
      log: random.pick(['equal', 'equal', 'longer', 'shorter', 'older-term', 'newer-term']),
    };
    moves.push(move);
    // The network delivers a request twice, or a candidate asks again.
    if (random.chance(0.2))
      moves.push({ ...move, at: at + random.between(0, 30), termOffset: Math.min(move.termOffset, 0) });
  }
  if (behaviour.delayMaxMs >= slowMs && random.chance(0.5))
    for (let at = 300; at < endAt; at += random.between(1, 60)) moves.push(refusal(at, random.between(1, size - 1)));
  return moves.sort((a, b) => a.at - b.at);
}
