/** Fixed schedules. They steer by partitions and leave ticks to spare, so that they fit every way of sending. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { diskOf, type LogSchedule } from '../../world/schedule.ts';
import { led, LogTimeline } from '../../world/timeline.ts';
import { inheritedCommits } from './inherited-commits.ts';
import { repeatedFaults } from './repeated-faults.ts';
import { rivalTerms } from './rival-terms.ts';

const oneLeader = [
  ...[3, 1, 2, 4, 5, 7].map((size) => led(size).propose().tick(2).propose(3).tick(2).end()),
  led(3)
    .tick(2)
    .propose(3, { again: true })
    .end({ ids: [192, 64, 1_024] }),
  led(3).propose(3).tick(3).standIns(0).end(),
  led(3).propose(12).end(),
  // A bare majority must do.
  ...[3, 4, 5, 6, 7].map((size) => new LogTimeline(size).crash(...range((size - 1) >> 1)).end()),
];

/** Node 0 reaches one node too few for a majority, and hears from them twice. */
const minority = (size: number): LogTimeline =>
  led(size)
    .split(...range(size >> 1))
    .repeat(1, 0, 4)
    .propose(2)
    .tick(4);

const lagging = (): LogTimeline => led(3).propose().tick().split(2).propose(4).tick(2).heal();

const badNetwork = [
  ...[2, 3, 4, 5, 6, 7].map((size) => minority(size).end()),
  // A follower falls far behind, with indexes of one digit and of two.
  led(3).propose(2).tick(2).split(2).propose(7).tick(7).split(0).propose(2).tick().heal().tick(2).end(),
  led(3).propose().tick().propose(2).tick(3).repeat(0, 1, 6).repeat(2, 0, 6).propose().tick(5).end(),
  led(3).split(2).propose().tick(40).end(),
  // A follower has missed committed entries, and a request brings only some of them, or starts beyond its log.
  ...[0, -1, -2].flatMap((back) => [0, 2].map((most) => lagging().tick(1, { back, most }).standIns(0, 1).end())),
  ...[0, 1, 2].flatMap((most) =>
    [1, 3].map((back) =>
      led(3).propose(4).tick(3).propose().tick(1, { back, most }).tick().tick(1, { back, most }).standIns(0).end(),
    ),
  ),
];

/** All three share some entries. Node 0 then adds a tail alone, while node 1 leads the others. */
const diverged = (shared: number, tail: number): LogTimeline =>
  led(3)
    .propose(shared)
    .tick(shared + 1)
    .split(0)
    .propose(tail)
    .tick()
    .elect(1);

function refusedAgain(ticks: number, refusals: number): LogSchedule {
  const story = led(3).tick(ticks).repeat(1, 0, refusals);
  return story.end({ disks: [diskOf(1, [1, 1, 1]), null, null] });
}

const longLog = range(24).map((nth) => 1 + (nth >> 2));

const newLeaders = [
  minority(5).elect(2).propose().tick(3).end(),
  led(3).propose().tick(2).crash(0).end(),
  led(3).propose(2).tick(4).crash(0, 1, 2).restart(0, 1, 2).end(),
  led(3).propose(2).tick(4).crash(1).restart(1).tick().end(),
  led(3).split(2).propose().tick(3).crash(0, 1).restart(1).heal().elect(2).restart(0).end(),
  // Replies reach a leader that has since restarted.
  led(3).propose().tick().repeat(1, 0, 2).repeat(2, 0, 2).crash(0).restart(0).wait(60).end(),
  // A late request reaches a follower whose copy the leader has counted.
  led(3).split(2).tick().propose().tick(3).repeat(0, 1, 1).crash(0).wait(60).heal().elect(2).end(),
  ...[0, 2].flatMap((shared) => [
    diverged(shared, 4).propose().tick(3).heal().tick(2, { node: 0 }).end(),
    diverged(shared, 1).heal().tick(2, { node: 0 }).elect(2).end(),
    diverged(shared, 1).propose(3, { again: true }).tick(5).elect(2).end(),
    diverged(shared, 2).split(2).tick().split(1).propose().tick().elect(0).end(),
    // The stale tail lies below the leader's commit index, and beyond what its request matches.
    ...[0, 1, 2].flatMap((most) =>
      [0, 1, 2].map((back) => diverged(shared, 3).propose(2).tick(2).heal().tick(1, { back, most }).standIns(1).end()),
    ),
  ]),
  led(1).end({ disks: [diskOf(1, new Array<number>(100).fill(1))] }),
  // Only the terms show the conflict.
  led(3).split(0).propose(3, { again: true }).elect(1).propose(1, { again: true }).heal().tick(3).end(),
  // Refusals arrive again, while the leader backs up or once the follower has caught up.
  ...[2, 4, 9].flatMap((ticks) => [1, 3].map((refusals) => refusedAgain(ticks, refusals))),
  // A peer's first word after a long silence is a refusal.
  diverged(0, 1).propose().tick(2).elect(2).tick(40).end(),
  // The longest way back.
  led(3).end({ disks: [24, 0, 11].map((entries) => diskOf(9, longLog.slice(0, entries))) }),
  led(5).split(0, 1).propose(6).tick(3).elect(2).propose(6).tick(6).elect(3).end(),
];

/** Node 0 gets three entries to node 1 alone, while the others elect node 2 and take another. */
function replaced(): LogTimeline {
  const story = led(5).split(0, 1).propose().tick().propose().tick().propose().tick(2);
  return story.elect(2).propose().tick(2).split(1);
}

/** Node 0 loses those entries, and leads again with a shorter log. */
const reElected = (story = replaced()): LogTimeline => story.tick(4).elect(0);

const lateMessages = [
  // Node 0's old requests arrive, and node 1 refuses them in the present term.
  ...[0, 10, 20].map((late) => reElected().heal().tick().repeat(0, 1, 8).wait(late).tick(6).end()),
  led(3).tick().repeat(0, 1, 1).crash(0).restart(0).elect(0).wait(30).tick().end(),
  // Its request looks like the last one from its earlier term, but brings another entry.
  reElected(led(5).split(0, 1).propose().tick().elect(2).propose().split(1)).heal().tick(2).standIns(0).end(),
  // A refusal arrives again, when there is nowhere left to back up to.
  led(3)
    .tick(2)
    .repeat(1, 0, 3)
    .split(0)
    .tick(4)
    .end({ disks: [diskOf(1, [1]), null, null] }),
];

/**
 * The paper's Figure 8, on three nodes. Nodes 0 and 2 each write at index 1 and crash. Node 0 leads again, and copies
 * its `old` entries to node 1 for some `ticks`. Node 2 still wins the next election, because its last term is higher.
 */
function figureEight(old: number, own: number, ticks: number): LogSchedule {
  const story = led(3).split(0).propose(old).tick().crash(0);
  story.elect(2).split(2).propose().tick().crash(2);
  story.restart(0).elect(0).propose(own).tick(ticks).split(0).tick();
  return story.restart(2).elect(2).end();
}

const figuresEight = [
  ...[2, 3, 6].map((ticks) => figureEight(1, 0, ticks)),
  // The leader has an entry of its own term, but the partition comes before that is copied.
  ...[1, 2, 3, 4, 5].map((ticks) => figureEight(4, 1, ticks)),
];

export const directed: readonly LogSchedule[] = [
  oneLeader,
  badNetwork,
  newLeaders,
  lateMessages,
  figuresEight,
  rivalTerms,
  repeatedFaults,
  inheritedCommits,
].flat();
