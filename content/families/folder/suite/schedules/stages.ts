/** Which stage a schedule belongs to, and an execution again without the faults of later ones. */
import { type FaultName, stagesFor } from '#contract/folder/stages.ts';
import type { Kata } from '../play/context.ts';
import { crashAs, type Fate, faultOf, faultsIn, type Script } from '../play/script.ts';
import { type Shrinkable, writtenOut } from '../play/shrinkable.ts';
import { faultsInOrder, type Order } from '../play/order.ts';
import { type SceneSchedule, stagedScene } from './scenes.ts';
import type { Seeded } from './seeded.ts';

function faultsPlanned(kata: Kata, schedule: Script | Order | SceneSchedule): ReadonlySet<FaultName> {
  if (schedule.kind === 'scene') return stagedScene(kata, schedule.id).written.kinds;
  return schedule.kind === 'order' ? faultsInOrder(schedule) : faultsIn(schedule, kata.description.faults);
}

export function stageOf(kata: Kata, schedule: Seeded | Script | Order | SceneSchedule): number {
  if (schedule.kind === 'seeded') return schedule.stage;
  const { faults } = kata.description;
  const planned = faultsPlanned(kata, schedule);
  return stagesFor(faults).findLastIndex(({ brings }, index) => index === 0 || brings.some((one) => planned.has(one)));
}

/** One script for each stage, which has no faults but that stage's and the earlier ones'. A scene has none. */
export function perStage(played: Shrinkable, faults: readonly FaultName[]): Script[] {
  if (played.cluster.scene) return [];
  const script = writtenOut(played, null);
  const stages = stagesFor(faults);
  return stages.map((_, last) => {
    const kept = stages.slice(0, last + 1).flatMap(({ brings }) => brings);
    const keeps = (fault: FaultName | undefined): boolean => fault === undefined || kept.includes(fault);
    const fates = [...script.fates].flatMap(([name, fate]): [number, Fate][] => {
      if (keeps(faultOf(fate, faults))) return [[name, fate]];
      // For a while, a slow message does what a lost one did.
      return keeps('reordering') ? [[name, 'slow']] : [];
    });
    return {
      ...script,
      cluster: keeps('clocks') ? script.cluster : { ...script.cluster, clocks: undefined },
      decisions: script.decisions.filter((one) => keeps(faultOf(one, faults))),
      fates: new Map(fates),
      traps: new Map([...script.traps].filter(([, { downMs }]) => keeps(crashAs(downMs)))),
    };
  });
}
