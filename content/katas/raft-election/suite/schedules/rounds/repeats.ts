/** Faults that strike one node in round after round, so that a wait that grows, or a count that runs out, shows. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { beatMaxMs, electionMaxMs } from '../../books/election-timers.ts';
import type { Cue, Line, RaftSchedule, Round } from '../schedule.ts';
import { askedAt, asks, asksInVain, beats, inRounds, inTerm9, refuses, rejects, said, votes } from './round.ts';

const dozen = <T>(one: T): T[] => new Array<T>(12).fill(one);

/** The node times out, votes, follows for longer than a timeout, and leads. A win comes last: it may clear a count. */
const duties: Round[] = [
  [],
  [...said(askedAt, asks(1, 1)), ...range(3).flatMap((n) => said(askedAt + 120 * (n + 1), beats(1)))],
  [...said(askedAt, votes(1)), ...said(askedAt + beatMaxMs + 1, asksInVain(1, 1))],
];

const oversleeps: Cue = { kind: 'pause', at: askedAt + 2, forMs: electionMaxMs };

/** These need the node in one role each time. `recoveries` has the faults that can follow the clock. */
const inARow: Round[][] = [
  // A higher term ends each candidacy.
  ...[refuses, beats, asks].map((line) => dozen(said(askedAt, line(1, 1)))),
  // A candidate's timer fires late, and a follower's does.
  dozen([oversleeps]),
  dozen([...said(askedAt, beats(1, 1), beats(1)), oversleeps]),
  // A follower's leader keeps changing.
  [said(askedAt, ...range(12).flatMap((n) => [asks(1 + (n % 2), 1), beats(1 + (n % 2))]))],
];

/** Each term of office brings a rival, a refusal, a duplicate, stale messages and a late timer, and is cut short. */
const longLife = range(64).map((nth): Round => {
  const news = [beats, asks, rejects][nth % 3]!;
  return [
    ...said(askedAt, asks(2), refuses(2), votes(1), votes(1), beats(1, -1)),
    { kind: 'pause', at: askedAt + 5, forMs: electionMaxMs },
    ...said(askedAt + 6 + electionMaxMs, news(1, 1)),
  ];
});

/** Peer 4 has stood in the node's term, and asks again once the node has restarted. */
const restartAfter = (...lines: Line[]): Round => [
  ...said(askedAt, ...lines),
  { kind: 'crash', at: askedAt + 5, forMs: 1 },
  ...said(askedAt + 7, asks(4)),
];

/** A node that overwrites its saved vote agrees with its disk after a restart. Only a second candidate shows the loss. */
const restarts: Round[] = [
  restartAfter(refuses(1)),
  restartAfter(votes(1), votes(2)),
  restartAfter(asks(4), beats(1)),
  restartAfter(asks(1, 1), asks(4)),
  restartAfter(asks(1, 1), asks(4), beats(1)),
  restartAfter(asks(1, 1), asks(1), beats(1, -1)),
];

export const repeats: readonly RaftSchedule[] = [
  inRounds([7, 12, 3], [[], ...inARow.flatMap((rounds) => [...rounds, ...duties])]),
  inRounds([7, 12, 3], [[], ...longLife, ...duties]),
  // The very first start finds a vote, too.
  inRounds([0, 1, 2, 3, 4], [[], ...restarts], { ...inTerm9, vote: 1 }),
];
