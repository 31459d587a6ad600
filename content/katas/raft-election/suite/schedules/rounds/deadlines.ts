/**
 * Each kind of message reaches each role after its deadline has passed, but before its timer has fired. The judge
 * cannot see a deadline, so it has two ways to get there: pausing the node, and racing each of its timers.
 */
import { beatMaxMs, electionMaxMs, electionMinMs } from '../../books/election-timers.ts';
import type { Cue, Line, RaftSchedule, Round } from '../schedule.ts';
import { accepts, askedAt, asks, asksInVain, beats, inRounds, refuses, rejects, said, votes } from './round.ts';

/** A message, and the earlier one that makes the node a follower in a term in which that message can be sent. */
interface Trial {
  line: Line;
  deposing: Line;
}

const after = (deposing: Line, lines: Line[]): Trial[] => lines.map((line) => ({ line, deposing }));

const stale = [asks(3, -1), beats(3, -1), votes(1, -1), refuses(1, -1), accepts(1, -1), rejects(1, -1)];
const replies = [votes(1), refuses(1), accepts(1), rejects(1)];
const higher = [asksInVain(3, 1), refuses(1, 1), rejects(1, 1)];

/** The follower has a leader, or only a vote for another node, or neither. */
const resettingNothing = [
  ...after(beats(4, 1), [...stale, ...replies, ...higher]),
  ...after(asks(4, 1), [asks(3), asksInVain(3, 1)]),
  ...after(refuses(4, 1), [asksInVain(3)]),
];
const resetting = [
  ...after(beats(4, 1), [beats(4), beats(3, 1), asks(3, 1)]),
  ...after(asks(4, 1), [asks(4)]),
  ...after(refuses(4, 1), [asks(3)]),
];

/** Cues for a deadline that was set at `at`. Those for a heartbeat are over within `leadsMs`. */
type Way = Record<'election' | 'heartbeat', (at: number, line: Line) => Cue[]>;

const leadsMs = 2 * beatMaxMs + 10;
/** No timeout ends within this time, and three times as long is too late. */
const runsMs = electionMinMs - 10;

/** The message waits for the node ahead of its timer. */
const duringPause = (at: number, forMs: number, line: Line): Cue[] => [{ kind: 'pause', at, forMs }, ...said(at, line)];

/** A node that renews its deadline after the first pause meets a second, and is then late even with its shortest draw. */
const paused: Way = {
  election: (at, line) =>
    [runsMs, 2 * runsMs + electionMaxMs].flatMap((ms) => duringPause(at + ms, electionMaxMs, line)),
  heartbeat: (at, line) => duringPause(at + 1, beatMaxMs, line),
};

/** A second message that resets the timer would hide what the first did to it. */
const pausedOnce: Way = { ...paused, election: (at, line) => duringPause(at + 1, electionMaxMs, line) };

/** This also reaches a node that counts ticks, or that puts its deadline off by only a little. */
const raced: Way = {
  election: (at, line) => [{ kind: 'race', at: at + electionMinMs, forMs: electionMaxMs - electionMinMs, line }],
  heartbeat: (at, line) => [{ kind: 'race', at, forMs: beatMaxMs, line }],
};

const wonAt = askedAt + 1;
const deposedAt = wonAt + leadsMs;

/** The message reaches a leader and a follower in one round, and a candidate in the next. */
const inEachRole = (way: Way, { line, deposing }: Trial): Round[] => [
  [
    ...said(askedAt, votes(1), votes(2)),
    ...way.heartbeat(wonAt, line),
    ...said(deposedAt, deposing),
    ...way.election(deposedAt, line),
  ],
  way.election(askedAt, line),
];

const lateVotes: Round[] = [
  // The node has yielded to the leader of its term.
  [...said(askedAt, votes(1), beats(4), beats(4)), ...paused.election(askedAt + 2, votes(1))],
  // The vote decides the election.
  [
    ...said(askedAt, votes(1)),
    ...duringPause(askedAt + 1, electionMaxMs, votes(2)),
    ...said(deposedAt + electionMaxMs, beats(4, 1)),
  ],
];

/** A follower has voted for its leader, for itself or for nobody, or has voted and has no leader. */
const pasts = [
  [asks(4, 1), beats(4)],
  [beats(4), beats(4)],
  [beats(4, 1), beats(4)],
  [asks(4, 1), asks(4)],
];

/**
 * A higher term clears a follower's vote and leader, so a mistake that depends on them happens only once. After so late
 * a pause, one renewal is too much with six draws of seven.
 */
const firstHigherTerms: Round[] = pasts.flatMap((past) =>
  higher.map((line) => [...said(askedAt, ...past), ...duringPause(askedAt + electionMinMs, electionMaxMs, line)]),
);

const trying = (way: Way, trials: readonly Trial[]): Round[] => trials.flatMap((trial) => inEachRole(way, trial));
/** The deadline with which the node starts. */
const first = (way: Way): Round => way.election(askedAt, asksInVain(3, 1));

export const deadlines: readonly RaftSchedule[] = [
  // Racing with a message that resets the timer would keep the deadline from ever passing.
  [first(raced), ...trying(raced, resettingNothing)],
  [
    first(paused),
    ...trying(paused, resettingNothing),
    ...trying(pausedOnce, resetting),
    ...lateVotes,
    ...firstHigherTerms,
  ],
].map((rounds) => inRounds([0, 1, 2, 3, 4], rounds));
