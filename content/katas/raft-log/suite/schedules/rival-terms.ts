/**
 * Node 0 learns something about another node's log, and then node 2's term of office makes it untrue. The other nodes
 * are stand-ins, so that the rival does the same to every program.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { LogSchedule } from '../../world/schedule.ts';
import { led, LogTimeline } from '../../world/timeline.ts';

/** How node 0 learns of a new term. A program may forget on one of these paths, and not on another. */
const ways = ['request', 'reply', 'vote'] as const;
type Way = (typeof ways)[number];

/** A stand-in's requests without entries: one fits every log, and one only a log like its own. */
const atStart = { back: 100, most: 0 };
const atEnd = { back: -100, most: 0 };

/** Node 1 acknowledges two entries that node 0 cannot commit. Node 2 then wins without them. */
function acknowledged(size: number): LogTimeline {
  const story = led(size).standIns(...range(size).slice(1));
  if (size > 3) story.split(0, 1).propose().tick().propose().tick(2).split(0);
  else {
    // Two of three nodes are a majority, so they can lose only an earlier term's entries, as in Figure 8.
    story.split(0).propose(2).tick().crash(0).elect(2).propose().crash(2);
    story.restart(0).heal().elect(0).tick(5).split(0).propose().restart(2);
  }
  // These requests stay unanswered.
  return story.tick().elect(2).propose();
}

const depose: Record<Way | 'crash', (story: LogTimeline) => void> = {
  request: (story) => story.split(0, 2).tick(1, atStart),
  reply: (story) => story.split(0, 2).tick(1, { node: 0 }),
  vote: (story) => story.crash(2).restart(2).heal().elect(2),
  crash: (story) => story.crash(0).restart(0),
};

const moments = ['deposed', 'elected', 'ticked', 'proposed'] as const;

interface Comeback {
  size: number;
  way: keyof typeof depose;
  /** The node whose entries the rival overwrites. If that is node 1, nothing in node 0's log shows the loss. */
  loser: number;
  /** The node that node 0 does not hear from when it leads again. */
  silent?: number;
  /** When node 1's old replies arrive: for the first time, or `again`. */
  late?: { at: (typeof moments)[number]; again?: true };
}

/** Node 0 leads again. It hears from one node fewer than all, and then from one fewer than a majority. */
function comeback({ size, way, loser, silent = 1, late }: Comeback): LogTimeline {
  const story = acknowledged(size);
  const reach = (moment: (typeof moments)[number]): void => {
    if (late?.at !== moment) return;
    if (late.again) story.repeat(1, 0, 12);
    // The first reply is on time, because a leader may wait for it before it sends the second entry.
    else story.holdUntilNow(1, 0, range(12).slice(1));
    story.wait(size > 3 ? 120 : 240);
  };
  depose[way](story);
  story.split(2, loser).tick(1, { ...atStart, most: 1 });
  reach('deposed');
  story.heal().elect(0).split(silent);
  reach('elected');
  story.tick(loser === 0 ? 3 : 5);
  reach('ticked');
  story.tick().split(...minorityOf(size));
  story.propose().tick();
  reach('proposed');
  return story.tick(2);
}

const minorityOf = (size: number): number[] => (size > 3 ? [0, 2] : [0]);

/** Node 1 returns with a refusal, and node 0 must back up behind what it once acknowledged. */
const rejoined = (how: Comeback): LogSchedule =>
  comeback(how)
    .split(1, ...minorityOf(how.size))
    .tick(2)
    .end({ ids: [31, 8, 20, 9, 14].slice(0, how.size) });

/** The other side elects a leader, which turns a wrong commit into a lost entry. */
const overthrown = (how: Comeback): LogSchedule => comeback(how).elect(1).end();

const asLeader = [0, 1].flatMap((loser) => [
  ...ways.map((way) => overthrown({ size: 5, way, loser })),
  ...[3, 5].flatMap((size) => ways.map((way) => rejoined({ size, way, loser }))),
  ...moments.map((at) => overthrown({ size: 5, way: 'reply', loser, late: { at } })),
  ...moments.map((at) => rejoined({ size: 3, way: 'request', loser, late: { at, again: true } })),
  overthrown({ size: 5, way: 'crash', loser, late: { at: 'proposed', again: true } }),
  // Node 1 has answered in the new term, too, before its old replies arrive.
  ...[3, 5].map((size) =>
    overthrown({ size, way: 'vote', loser, silent: size - 1, late: { at: 'proposed', again: true } }),
  ),
]);

/** Node 0 accepts two entries from node 1, and the others commit different ones. It then hears from this `leader`. */
function misled(way: Way, leader: number): LogTimeline {
  // Node 0 leads first, so that a late request of its own can bring it a reply.
  const story = led(5).standIns(1, 2, 3, 4).tick().elect(1).split(0, 1).propose(2).tick();
  story.split(0).elect(2).propose(2).tick(2);
  if (way === 'vote') story.heal();
  if (leader !== 2) story.elect(leader);
  if (way === 'reply') story.heal().repeat(0, 2, 1).wait(40);
  return story.split(0, leader);
}

const asFollower = ways.flatMap((way) =>
  [way === 'vote' ? 3 : 2, 1].flatMap((leader) => [
    // An old match could make it commit its own entries, accept a request behind them, or skip their replacements.
    misled(way, leader).tick(1, atStart).end(),
    misled(way, leader).tick(1, atEnd).tick(1, atStart).end(),
    misled(way, leader)
      .tick(1, { ...atStart, most: 2 })
      .end(),
  ]),
);

/** Node 0 accepts two entries from node 1, and nobody else does. */
const informed = (size: number): LogTimeline =>
  new LogTimeline(size)
    .standIns(...range(size).slice(1))
    .elect(1)
    .split(0, 1)
    .propose(2)
    .tick();

/** Once node 0 leads, what it learned as a follower does not count: neither its leader's log, nor a commit index. */
const asSuccessor = [
  informed(5).elect(2).propose().split(1).tick().elect(0).tick(2).split(0, 2).propose().tick(3).end(),
  informed(3).split(0).tick().elect(2).heal().tick(1, atStart).elect(0).split(2).tick(3).end(),
];

export const rivalTerms: readonly LogSchedule[] = [asFollower, asLeader, asSuccessor].flat();
