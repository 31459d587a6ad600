/** What earns a stage its share although the search broke it: the program mostly works under the stage's faults. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { Quota } from '#grader/kit/stages.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Played } from './play/findings.ts';
import { longCutsFor } from './schedules/long-cuts.ts';
import type { SceneSchedule } from './schedules/scenes.ts';
import { type Seeded, usualSizeOf } from './schedules/seeded.ts';

/** Demanding all would make a rare bug a lottery. A bar of nine in ten agreed less well with model-labelled marks. */
const plainExecutions = { count: 24, heldMin: 18 };

/** With spares, for a kata whose requests seldom need an answer. */
const plainSchedulesMax = 4 * plainExecutions.count;

type ScheduleQuota = Omit<Quota, 'plays'> & { schedules: (Seeded | SceneSchedule)[] };

/** An untouched starter keeps every rule in an execution that needs no reply or output. */
const isIdle = ({ execution }: Played): boolean => execution.clients.reports === 0;

const eachMustHold = (schedules: ScheduleQuota['schedules']): ScheduleQuota[] =>
  schedules.length === 0 ? [] : [{ schedules, count: schedules.length, heldMin: schedules.length }];

/** `stage` is an index, and `scenes` are that stage's. An author writes those to stop cheats. The cheapest quota comes first. */
export function quotasFor(
  description: Description,
  stage: number,
  scenes: SceneSchedule[],
  random: Random,
): ScheduleQuota[] {
  const plain = { ...plainExecutions, schedules: plainSchedules(description, stage, random), isIdle };
  // A program without quorums gets through plain executions if it waits long enough before it answers.
  // What only the longest cut finds is too subtle to cost this stage.
  const longCuts = stagesFor(description.faults)[stage]!.id === 'loss' ? longCutsFor(description).slice(0, -1) : [];
  return [plain, ...eachMustHold(longCuts), ...eachMustHold(scenes)];
}

/** Every other schedule has the usual size, and the rest go through all. */
function plainSchedules(description: Description, stage: number, random: Random): Seeded[] {
  const { min, max } = description.nodes;
  return range(plainSchedulesMax).map((nth) => ({
    kind: 'seeded',
    stage,
    style: 'short',
    size: nth % 2 === 0 ? usualSizeOf(description) : min + ((nth >> 1) % (max - min + 1)),
    seed: random.uint32(),
  }));
}
