/** What a passed step shows. Stand-ins play the followers only until the learner has written them. */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import type { StepSample } from '#grader/kit/stages.ts';
import { diskOf, type LogSchedule } from '../world/schedule.ts';
import { led, type LogTimeline } from '../world/timeline.ts';

/** It ends before the calm, which would add a proposal and its ticks. */
function told(story: LogTimeline, start?: Parameters<LogTimeline['end']>[0]): StepSample<LogSchedule> {
  const schedule = story.end(start);
  return { schedules: [withWorld(schedule, { endAt: schedule.world.calmAt - 1 })] };
}

export const samples: Readonly<Record<string, StepSample<LogSchedule>[]>> = {
  copying: [
    told(led(3).propose(2)),
    told(led(3).propose(3).tick().standIns(1, 2)),
    told(led(2).propose(3).tick(2).standIns(1)),
    told(led(3).propose(2).tick()),
  ],
  committing: [told(led(3).propose().tick()), told(led(3).propose().tick(2))],
  'bad-network': [
    // The stand-in goes on as if its lost request had arrived.
    told(led(2).propose(2).mute(0).tick().heal().tick(1, { back: -1 }).standIns(0)),
    told(led(2).propose(2).tick().repeat(0, 1, 1).wait(30)),
  ],
  'new-leaders': [
    told(led(3).split(0).elect(1).heal().tick(1, { node: 0 })),
    told(led(2).tick(3), { disks: [diskOf(1, [1, 1]), null] }),
    told(led(3).split(0).propose().elect(1).propose().heal().tick()),
  ],
};
