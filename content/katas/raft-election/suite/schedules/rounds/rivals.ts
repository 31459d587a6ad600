/**
 * A rival leads and leaves between two of the node's candidacies. Nothing from before may count afterwards: neither
 * what the node had heard, nor the answers that were held up and now reach it in each role.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { beatMaxMs } from '../../books/election-timers.ts';
import type { Cue, Line, RaftSchedule, Round } from '../schedule.ts';
import { accepts, askedAt, asks, asksInVain, beats, inRounds, refuses, rejects, said, votes } from './round.ts';

/** How far the node gets, and how it learns that its term is over. */
interface Candidacy {
  wins: boolean;
  news: Line;
  /** Its heartbeat timer is held up too, and fires just before the news. */
  isPaused?: true;
}

const rival = 1;
const higherTerms = [beats, asks, asksInVain, refuses, rejects].map((line) => line(rival, 1));

const won: Candidacy = { wins: true, news: beats(rival, 1) };
const everyEnd: Candidacy[] = [
  ...higherTerms.flatMap((news) => [true, false].map((wins) => ({ wins, news }))),
  { ...won, isPaused: true },
  { wins: false, news: beats(rival) },
  won,
];

/** The node has sent its second heartbeats by then. */
const deposedAt = askedAt + 20 + beatMaxMs;
const pause: Cue = { kind: 'pause', at: askedAt + 20, forMs: 8 * beatMaxMs };

/** Two groups of peers take turns to leave the node one vote short, so any vote that it carries over elects it. */
function roundOf(size: number, { wins, news, isPaused }: Candidacy, nth: number): Round {
  const others = range(size).slice(rival + 1);
  const peers = nth % 2 === 0 ? others : others.toReversed();
  const oneShort = peers.slice(0, Math.floor(size / 2) - 1).map((peer) => votes(peer));
  const last = peers.at(-1)!;
  // One refusal follows its peer's vote, and one comes before it.
  const refusals = [refuses(peers[0]!), refuses(last)];
  const heldUp = [votes, accepts, refuses, rejects].map((line) => line(last, -1));
  // A paused node has not yet adopted the rival's term.
  const rivalsTerm = isPaused ? [news] : [news, beats(rival), ...heldUp];
  return [
    ...said(askedAt, ...heldUp, beats(rival, -1), ...oneShort, votes(last, -1), ...refusals),
    ...(wins ? said(askedAt + 10, votes(last), ...heldUp, beats(rival, -1)) : []),
    ...(isPaused ? [pause] : []),
    ...said(deposedAt, ...rivalsTerm),
  ];
}

/** The ids are equal modulo 64, and sort differently as text. */
const ids = [128, 64, 0, 1_024, 256, 192, 320];

/** The node first loses an election, so that its peers have an old request to refuse. */
const sweep = (size: number, candidacies: readonly Candidacy[]): RaftSchedule =>
  inRounds(ids.slice(0, size), [[], [], ...candidacies.map((candidacy, nth) => roundOf(size, candidacy, nth))]);

export const rivals: readonly RaftSchedule[] = [
  sweep(5, everyEnd),
  ...[3, 6, 7].map((size) => sweep(size, [won, won])),
];
