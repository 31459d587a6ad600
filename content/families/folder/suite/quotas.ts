/** What earns a stage its share although the search broke it: the program mostly works under the stage's faults. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { Random } from '#grader/sim/random.ts';
import { longCutsFor } from './schedules/long-cuts.ts';
import { type Seeded, usualSizeOf } from './schedules/seeded.ts';

/** Demanding all would make a rare bug a lottery. A bar of nine in ten agreed less well with model-labelled marks. */
const plainExecutions = { count: 24, heldMin: 18 };

interface ScheduleQuota {
  schedules: Seeded[];
  heldMin: number;
}

/** `stage` is an index. The cheaper quota comes first. */
export function quotasFor(description: Description, stage: number, random: Random): ScheduleQuota[] {
  const plain = { schedules: plainSchedules(description, stage, random), heldMin: plainExecutions.heldMin };
  if (stagesFor(description.faults)[stage]!.id !== 'loss') return [plain];
  // A program without quorums gets through plain executions if it waits long enough before it answers.
  const longCuts = longCutsFor(description);
  return [plain, { schedules: longCuts, heldMin: longCuts.length }];
}

/** Every other schedule has the usual size, and the rest go through all. */
function plainSchedules(description: Description, stage: number, random: Random): Seeded[] {
  const { min, max } = description.nodes;
  return range(plainExecutions.count).map((nth) => ({
    kind: 'seeded',
    stage,
    style: 'short',
    size: nth % 2 === 0 ? usualSizeOf(description) : min + ((nth >> 1) % (max - min + 1)),
    seed: random.uint32(),
  }));
}
