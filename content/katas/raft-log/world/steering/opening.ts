/** Brings the replicas to the position in which the first move is made. */
import { quietWorld } from '#content/families/cluster/world/quiet-world.ts';
import { atStart, atStep, type Opened } from '#content/families/cluster/world/steering/opening.ts';
import type { Opening } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import { cannotReplay, Entry } from '#grader/kit/world/schedule-data.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { delayMs, fromData, type LogSchedule } from '../schedule.ts';
import { LogCluster } from './cluster.ts';

type Setup = Pick<LogSchedule['world'], 'ids' | 'disks'>;

const midElection = 'An election is one move, so you start just before it.';

export function* open(subject: Subject, opening: Opening): Steps<Opened<LogCluster>> {
  const fresh = ({ ids, disks }: Setup): LogCluster =>
    new LogCluster(subject, { world: { ...quietWorld(ids.length, delayMs), ids, disks }, actions: [], standIns: [] });
  if (opening.kind === 'level') return yield* atStart(fresh(opening.setup as Setup));
  const { schedule: data, trace } = opening.counterexample;
  const schedule = fromData(data.map((one, index) => new Entry(one, index))) ?? cannotReplay('it has no world');
  const step = trace.events.findLastIndex(({ ledger }, index) => index <= opening.step && ledger?.call !== 'follow');
  const opened = yield* atStep({
    shown: trace.events.slice(0, step + 1),
    scripted: schedule.standIns.length > 0,
    replaying: () => new LogCluster(subject, schedule),
    fresh: () => fresh(schedule.world),
  });
  return step < opening.step ? { note: midElection, ...opened } : opened;
}
