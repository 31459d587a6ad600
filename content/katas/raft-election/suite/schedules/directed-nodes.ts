/** Directed schedules for one node among scripted peers. Each targets a bug that random schedules find late. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Network } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from '../../world/protocol.ts';
import { gentle } from './directed-clusters.ts';
import type { LogEnd, PeerBehaviour, Move, RaftSchedule } from './schedule.ts';

export const silent: PeerBehaviour = { grant: 0, higher: 0, lost: 1, twice: 0, delayMaxMs: 1 };
export const generous: PeerBehaviour = { grant: 1, higher: 0, lost: 0, twice: 0, delayMaxMs: 6 };
const slow: PeerBehaviour = { ...generous, delayMaxMs: 900 };
export const saved: RaftDisk = { term: 4, vote: -1, log: [1, 2, 4] };

export interface Directed {
  size?: number;
  seed: number;
  endAt: number;
  /** The disk of the node under test. */
  disk?: RaftDisk;
  network?: Network;
  behaviour?: PeerBehaviour;
  moves?: readonly Move[];
  faults?: readonly WorldFault[];
}

/** Node 0 among scripted peers, which by default never answer. */
export function node({
  size = 3,
  seed,
  endAt,
  disk,
  network = gentle,
  behaviour = silent,
  moves = [],
  faults = [],
}: Directed): RaftSchedule {
  return {
    world: {
      ids: range(size),
      disks: range(size).map((index) => (index === 0 && disk ? disk : null)),
      seed,
      commonDraws: 0,
      network,
      faults,
      moments: moves.map((move) => move.at),
      fates: null,
      calmAt: endAt,
      endAt,
    },
    triggers: [],
    peers: { kind: 'scripted', moves, behaviour },
    liveness: null,
  };
}

const move =
  (type: Move['type']) =>
  (at: number, from: number, termOffset = 0, log: Move['log'] = 'equal'): Move => ({ at, from, type, termOffset, log });
export const request = move('RequestVote');
export const heartbeat = move('AppendEntries');
export const refusal = move('Refusal');

/** Peer 1 leads the next term, with a heartbeat every 50 ms. */
const leaderUntil = (end: number): Move[] =>
  range(Math.floor((end - 20) / 50)).map((n) => heartbeat(20 + 50 * n, 1, n === 0 ? 1 : 0));

/** The node crashes, and restarts 5 ms later. */
const crashAt = (at: number): WorldFault[] => lasting({ kind: 'crash', at, node: 0 }, at + 5);
export const crashesEvery = (ms: number, count: number): WorldFault[] =>
  range(count).flatMap((n) => crashAt(ms * (n + 1)));

/** These peers hear nothing from the node for a while, and so do not answer. */
export const unheard = (peers: readonly number[], at: number, until: number): WorldFault[] =>
  peers.flatMap((to) => lasting({ kind: 'cut', at, node: 0, to }, until));

const basics: Directed[] = [
  // Alone: one election after another.
  { seed: 201, endAt: 4_500 },
  // The node leads undisturbed, then two peers ask in turn, with different logs.
  {
    seed: 202,
    endAt: 1_900,
    disk: saved,
    behaviour: generous,
    moves: [request(900, 1, 1, 'shorter'), request(1_400, 2, 1)],
  },
  // The node follows a leader that falls silent.
  { seed: 203, endAt: 1_000, behaviour: generous, moves: leaderUntil(420) },
  // Two candidates ask in one term, the first of them twice.
  { seed: 204, endAt: 600, disk: saved, moves: [request(40, 1, 1), request(60, 2), request(80, 1)] },
  // The node votes and crashes, then the other candidate of that term asks.
  {
    seed: 205,
    endAt: 500,
    disk: saved,
    moves: [request(40, 1, 1), request(70, 2), request(90, 1)],
    faults: crashAt(50),
  },
];

/** Messages that must not reset the election timer. */
const noResets = [
  // The node refuses a candidate again and again.
  range(12).map((n) => request(30 + 40 * n, 1, n === 0 ? 1 : 0, 'shorter')),
  // It often hears from stale leaders and candidates.
  range(12).map((n) => (n % 2 ? heartbeat : request)(30 + 40 * n, 1, -1)),
  // It adopts higher terms, but refuses their candidate's stale log.
  range(6).map((n) => request(60 + 70 * n, 2, 1, 'shorter')),
].map((moves, index): Directed => ({ seed: 206 + index, endAt: 700, disk: saved, moves }));

const elections: Directed[] = [
  // Grants arrive an election late.
  { size: 5, seed: 209, endAt: 3_000, behaviour: { ...slow, twice: 0.5 } },
  // Grants arrive twice.
  { size: 5, seed: 210, endAt: 2_000, behaviour: { ...generous, grant: 0.4, twice: 1, delayMaxMs: 20 } },
  // A candidate meets the leader of its term, then a third candidate.
  ...[211, 212, 213].map((seed) => ({
    size: 4,
    seed,
    endAt: 800,
    behaviour: { ...silent, lost: 0 },
    moves: range(9).flatMap((n) => [heartbeat(180 + 60 * n, 1), request(186 + 60 * n, 2)]),
  })),
  // A leader learns of a higher term only from replies.
  ...[221, 222].map((seed) => ({ seed, endAt: 2_500, behaviour: { ...generous, higher: 0.25 } })),
];

/** Messages that come late. Each crash starts the situation over. */
const stragglers: Directed[] = [
  // Grants from earlier elections and from this one mix with refusals of earlier requests.
  ...[8, 4, 4].map((crashes, nth) => ({
    size: 4,
    seed: 241 + nth,
    endAt: 340 + 520 * crashes,
    behaviour: slow,
    moves: range(Math.floor((40 + 520 * crashes) / 6)).map((n) => refusal(300 + 6 * n, 1 + (n % 3))),
    faults: crashesEvery(520, crashes),
  })),
  // A leader that everyone answers receives refusals as old as its first leadership.
  {
    seed: 248,
    endAt: 3_100,
    behaviour: generous,
    moves: range(60).map((n) => refusal(1_000 + 35 * n, 1 + (n % 2), n % 4 > 1 ? -1 : 0)),
    faults: crashesEvery(480, 4),
  },
  // Candidates that lost a term still ask its leader for votes, and it refuses them.
  ...[251, 252, 253].map((seed) => ({
    size: 5,
    seed,
    endAt: 2_200,
    behaviour: { ...generous, grant: 0.6 },
    moves: range(90).map((n) => request(400 + 20 * n, 1 + (n % 4))),
    faults: crashAt(1_300),
  })),
];

const end = (lastLogIndex: number, lastLogTerm: number): LogEnd => [lastLogIndex, lastLogTerm];

/**
 * Log ends that a program orders wrongly if it compares them as text or packs them into one number. Terms and indexes
 * lie on both sides of 10 and 100, and some logs have more entries of an older term than any factor makes up for.
 */
const comparedLogs = [
  { own: end(9, 9), candidates: [end(9, 10), end(10, 9), end(1, 10), end(12, 8), end(8, 9)] },
  { own: end(10, 10), candidates: [end(9, 10), end(10, 9), end(11, 10), end(10, 10), end(12, 9)] },
  { own: end(1, 2), candidates: [end(12, 1), end(102, 1), end(5_000_000, 1), end(1, 10)] },
  { own: end(12, 1), candidates: [end(1, 2), end(9, 1), end(100, 1), end(1, 10)] },
  { own: end(99, 99), candidates: [end(99, 100), end(100, 99), end(1, 100), end(100, 98)] },
  { own: end(100, 100), candidates: [end(99, 100), end(100, 99), end(5_000_000, 99)] },
].map(({ own: [length, lastTerm], candidates }, index): Directed => {
  const disk = { term: 2 * lastTerm + 10, vote: -1, log: range(length).map((n) => (n === length - 1 ? lastTerm : 1)) };
  // Each candidate asks in a new term, so the vote is free.
  const moves = candidates.map((log, nth) => request(10 + 15 * nth, 1, 1, log));
  return { size: 2, seed: 260 + index, endAt: 20 + 15 * moves.length, disk, moves };
});

const longRuns: Directed[] = [
  // A minute alone, with terms past 65,536.
  { seed: 230, endAt: 60_000, disk: { ...saved, term: 65_400 } },
  // Half a minute as leader, in which all but a bare majority fall silent.
  { size: 5, seed: 231, endAt: 30_600, behaviour: generous, faults: unheard([3, 4], 1_000, 30_000) },
  // Half a minute as follower, with terms past 256.
  { seed: 232, endAt: 30_600, disk: { ...saved, term: 255 }, moves: leaderUntil(30_000) },
];

export const directedNodes: readonly RaftSchedule[] = [basics, noResets, elections, stragglers, comparedLogs, longRuns]
  .flat()
  .map(node);
