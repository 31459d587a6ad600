/**
 * Directed schedules in which one fault strikes again and again, and the node must then do all its duties on time. They
 * catch counters, back-offs and fallback modes that never reset.
 *
 * None restarts the node, because no counter would survive that. A peer's restarts reach it as silences and elections.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { lasting } from '#grader/sim/world/faults.ts';
import { type Directed, generous, heartbeat, node, refusal, request, saved, unheard } from './directed-nodes.ts';
import { spreadSeed } from './directed-timers.ts';
import type { PeerBehaviour, Move, RaftSchedule } from './schedule.ts';

/** What goes wrong until `endAt`. Peer 1 is always to blame, in case the node keeps count per peer. */
type Trouble = Pick<Directed, 'endAt' | 'behaviour' | 'moves' | 'faults'>;

const times = 12;
/** Long enough for the longest timeout, and for the votes to come back. */
const roundMs = 360;

const repeated = <T>(count: number, from: number, everyMs: number, make: (at: number) => readonly T[]): T[] =>
  range(count).flatMap((n) => make(from + everyMs * n));

/** This behaviour costs the node every election. */
const losing = (behaviour: Partial<PeerBehaviour>): Trouble => ({
  endAt: times * 300,
  behaviour: { ...generous, ...behaviour },
});

/** The node wins each round, and these moves end it. */
const deposed = (moves: (at: number) => Move[]): Trouble => ({
  endAt: times * roundMs + 40,
  moves: repeated(times, roundMs, roundMs, moves),
});

const troubles: Trouble[] = [
  // Nobody hears the candidate. Once they do, it leads before it follows.
  { endAt: times * 300 + 500, faults: unheard([1, 2], 0, times * 300) },
  // A rival splits each vote, or wins it and falls silent.
  losing({ grant: 0, retorts: [request(1, 1)] }),
  losing({ grant: 0, retorts: [heartbeat(1, 1)] }),
  // The votes come twice, and only after a rival has begun the next term.
  losing({ twice: 1, delayMaxMs: 140, retorts: [request(1, 1, 1, 'shorter')] }),
  // A new leader deposes the node.
  deposed((at) => [heartbeat(at, 1, 1)]),
  // Its only voter does, whose answers all come twice.
  {
    ...deposed((at) => [request(at, 1, 1)]),
    behaviour: { ...generous, twice: 1 },
    faults: unheard([2], 0, times * roundMs),
  },
  // A reply does, which follows two late ones.
  deposed((at) => [refusal(at - 10, 1, -1), refusal(at - 10, 1), refusal(at, 1, 2)]),
  // All peers fall silent for a timeout and return. Later, one keeps doing so for over a second.
  {
    endAt: 11_700,
    faults: [
      ...repeated(8, roundMs, 500, (at) => unheard([1, 2], at, at + 380)),
      ...repeated(6, 4_400, 1_220, (at) => unheard([1], at, at + 1_100)),
    ],
  },
  // The node is paused, so that its timers fire late.
  {
    endAt: roundMs + times * 1_200,
    faults: repeated(times, roundMs, 1_200, (at) => lasting({ kind: 'pause', at, node: 0 }, at + 1_130)),
  },
  // A follower gets a row of stale messages, one of hopeless requests, and one of duplicates. Its leader's
  // heartbeats then come only just in time.
  {
    endAt: 520 + times * 140,
    moves: [
      ...repeated(2 * times, 1, 5, (at) => [request(at, 1, -1), heartbeat(at, 1, -2)]),
      ...repeated(2 * times, 130, 10, (at) => [request(at, 1, 1, 'shorter')]),
      request(380, 1, 2),
      request(385, 2, 0, 'newer-term'),
      ...repeated(2 * times, 390, 5, (at) => [request(at, 1)]),
      ...repeated(times, 520, 140, (at) => [heartbeat(at, 1), heartbeat(at, 1)]),
    ],
  },
];

const deposedAtMs = 800;
const dutiesMs = deposedAtMs + 4 * roundMs;

/**
 * The node votes for peer 1, follows it for longer than a timeout, succeeds it and leads. Once deposed, it must stand
 * again. Nobody hears it then, so it shows several timeouts: a mild back-off makes only some of them too long.
 */
const dutiesFrom = (start: number): Move[] => [
  request(start + 10, 1, 2),
  // A better log does not free the vote.
  request(start + 20, 2, 0, 'longer'),
  ...repeated(7, start + 30, 50, (at) => [heartbeat(at, 1)]),
  request(start + deposedAtMs, 1, 1, 'shorter'),
  // A last event shows whether the node still has a timer.
  request(start + dutiesMs, 2),
];

function recovery({ endAt: start, behaviour = generous, moves = [], faults = [] }: Trouble): RaftSchedule {
  const endAt = start + dutiesMs + 20;
  const schedule = node({
    // It also fixes the draws of `Math.random`.
    seed: spreadSeed,
    endAt,
    disk: saved,
    behaviour: { ...behaviour, later: { from: start, behaviour: generous } },
    moves: [...moves, ...dutiesFrom(start)],
    // The node needs peer 1 for its majority.
    faults: [...faults, ...unheard([2], start, endAt), ...unheard([1], start + deposedAtMs + 20, endAt)],
  });
  // In the other directed schedules, ids are indexes.
  return withWorld(schedule, { ids: [7, 12, 3] });
}

/** Long enough for nearly any timeout, and too short for two. */
const candidacyMs = 298;

/** Of five nodes, peers 1 and 2 take turns to give the only vote. A tally that outlives a candidacy then wins. */
function oneVoteShort(ending: (at: number) => Move): RaftSchedule {
  const rounds = 4;
  const endAt = rounds * candidacyMs;
  const turns = range(rounds).flatMap((n) => unheard([1 + (n % 2)], n * candidacyMs, (n + 1) * candidacyMs));
  return node({
    seed: spreadSeed,
    size: 5,
    endAt,
    disk: saved,
    behaviour: generous,
    moves: repeated(rounds - 1, candidacyMs, candidacyMs, (at) => [ending(at)]),
    faults: [...turns, ...unheard([3, 4], 0, endAt)],
  });
}

export const recoveries: readonly RaftSchedule[] = [
  ...troubles.map(recovery),
  oneVoteShort((at) => heartbeat(at, 3)),
  oneVoteShort((at) => heartbeat(at, 3, 1)),
  oneVoteShort((at) => request(at, 3, 1)),
];
