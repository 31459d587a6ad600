/**
 * Scenario: the judge drives the processes itself, one module instance each, over a network that delays and reorders. A
 * submission that only follows the script of `simulate` never sees one message overtake another.
 */
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Happening } from '../../world/execution.ts';
import { record } from '../../world/record.ts';
import type { Schedule } from '../../world/schedule.ts';
import { drawDriven, type Driven, withTruth } from '../books/clocked.ts';
import { causeOf } from '../rules/causes.ts';
import * as rule from '../rules/clocks.ts';
import * as own from '../rules/process.ts';
import { fromData } from '../schedules/data.ts';
import { directedSchedules, longLife } from '../schedules/directed.ts';
import { seededSchedule } from '../schedules/seeded.ts';
import { smallerSchedules } from '../schedules/smaller.ts';
import { asData } from '../schedules/written-out.ts';

export const drivenProcesses = scenario<Schedule, Driven>({
  id: 'driven-processes',
  title: 'Processes driven one by one, messages delayed and reordered',
  directed: [...directedSchedules, longLife],
  share: 60,
  seeded: (random) => seededSchedule(random, { processes: [1, 6], events: [3, random.pick([12, 32])] }),
  play: drive,
  rules: [
    own.clocksStartAtZero,
    own.stampsWellFormed,
    own.messageNamesBothEnds,
    own.stampsNeverChange,
    own.messageLeftAsReceived,
    own.stampIsClockAfterEvent,
    rule.ownEntryCountsEvents,
    rule.onlyOwnEntryMoves,
    rule.mergeTakesMaximum,
    rule.lamportAdvancesByOne,
    rule.lamportExceedsBoth,
    rule.vectorOrderIsCausality,
  ],
  causeOf,
  smaller: smallerSchedules,
  asData,
  fromData,
  trace: drawDriven,
});

/** Plays a schedule on the submission's processes, and adds the true clocks. Throws only `Crash`. */
export function drive(schedule: Schedule, subject: Subject, log: Log): Driven {
  const recording = record(schedule, subject, log, (crashed) => drawDriven(withTruth(crashed)));
  if (recording.stopped === null) countDeliveries(recording.events, log);
  return withTruth(recording);
}

function countDeliveries(history: readonly Happening[], log: Log): void {
  const arrivals = new Map(
    history.flatMap(({ sentAt }, tick) => (sentAt === undefined ? [] : [[sentAt, tick] as const])),
  );
  history.forEach(({ kind, process, peer }, tick) => {
    if (kind !== 'send') return;
    const arrival = arrivals.get(tick);
    if (arrival === undefined) return log.reached('Messages still in flight at the end');
    log.reached('Messages delivered');
    const onSameLink = (other: Happening) => other.kind === 'send' && other.process === process && other.peer === peer;
    const overtaken = history.some(
      (later, sent) => sent > tick && onSameLink(later) && (arrivals.get(sent) ?? Infinity) < arrival,
    );
    if (overtaken) log.reached('Messages overtaken by a later one');
  });
}
