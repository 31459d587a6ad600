/** A leader takes its commit index into a new term, in which peers first acknowledge lower indexes. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { LogSchedule } from '../../world/schedule.ts';
import { led, type LogTimeline } from '../../world/timeline.ts';

/** All nodes commit one entry, and a bare majority commits three more: too many for one request. */
function ahead(size: number): LogTimeline {
  const majority = range((size >> 1) + 1);
  const story = led(size).propose().tick(2);
  story.split(...majority).propose(3);
  return story.tick(4).heal();
}

/** The nodes that lag acknowledge their way up to the leader's commit index, while the `silent` ones do not answer. */
function catchingUp(story: LogTimeline, silent: number[], proposals = 0): LogSchedule {
  story.split(...silent).propose(proposals);
  return story.tick(7).end();
}

/** Node 1 learned its commit index as a follower, and node 0 as an earlier leader. */
export const inheritedCommits: readonly LogSchedule[] = [
  ...[3, 5].flatMap((size) => [[], [0]].map((silent) => catchingUp(ahead(size).elect(1), silent))),
  ...[[], [1]].map((silent) => catchingUp(ahead(3).elect(1).elect(0), silent)),
  catchingUp(ahead(3).elect(1), [0], 1),
];
