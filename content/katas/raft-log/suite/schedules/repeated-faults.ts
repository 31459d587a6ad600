/**
 * One fault strikes one node again and again, which shows a wait that only grows or a budget that never refills. Old
 * messages come again too.
 */
import { diskOf, type LogSchedule } from '../../world/schedule.ts';
import { led, type LogTimeline } from '../../world/timeline.ts';

/** A wait that doubles this often outlasts the calm, and terms reach two digits. */
const rounds = 12;

/** Node 0 leads before and after each of these. */
const faults: ((story: LogTimeline) => LogTimeline)[] = [
  (story) => story.crash(1).propose().tick(2).restart(1),
  (story) => story.split(1).propose().tick(2).heal(),
  (story) => story.mute(1).propose().tick(2).heal(),
  (story) => story.pause(1).propose().tick(2).resume(1),
  (story) => story.propose().tick().crash(0).restart(0).elect(0),
  // Node 0 loses an entry to a rival, and must then back up for node 2.
  (story) => story.split(0).propose().elect(1).split(2).propose().tick(2).heal().elect(0),
];

/** The calm follows the last fault at once, so its deadline covers that recovery. */
function repeated(strike: (typeof faults)[number]): LogSchedule {
  const story = led(3);
  for (let left = rounds; left > 0; left--) strike(story.tick(2));
  return story.end();
}

/** What may become of a leader and its follower while their messages are in flight. */
const changes: ((story: LogTimeline) => LogTimeline)[] = [
  (story) => story.crash(0).restart(0),
  (story) => story.crash(1).restart(1),
  (story) => story.elect(1),
  (story) => story.split(0).elect(2).heal(),
  (story) => story.elect(1).elect(0),
];

/** Every kind of message between nodes 0 and 1 arrives again, just after a change. */
function echoed(change: (typeof changes)[number]): LogSchedule {
  const story = change(led(3).tick(2).propose().tick(2));
  story.repeat(0, 1, 4).repeat(1, 0, 4).wait(150);
  return story.end({ disks: [diskOf(1, [1]), null, null] });
}

export const repeatedFaults: readonly LogSchedule[] = [...changes.map(echoed), ...faults.map(repeated)];
