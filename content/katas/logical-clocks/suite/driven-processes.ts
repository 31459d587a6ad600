/**
 * Scenario: the judge drives the processes itself, one module instance each, over a network that delays and reorders. A
 * submission that only follows the script of `simulate` never sees one message overtake another.
 */
import { Malformed } from '../../../../grader/kit/reading.ts';
import { scenario } from '../../../../grader/kit/scenario.ts';
import { Crash, type Subject } from '../../../../grader/kit/subject.ts';
import type { Log } from '../../../../grader/kit/log.ts';
import * as rule from './clock-invariants.ts';
import { directedSchedules, longLife } from './directed-schedules.ts';
import { driven, type Driven, drawDriven, type DrivenEvent, wrongStart } from './driven.ts';
import { driveProcess, type DrivenProcess, type Keepsake } from './driven-process.ts';
import { type Happening, play, type Witness } from './execution.ts';
import { fromData } from './from-data.ts';
import { kindWords } from './kinds.ts';
import * as own from './process-invariants.ts';
import type { Schedule } from './schedule.ts';
import { seededSchedule } from './seeded.ts';
import { smallerSchedules } from './smaller.ts';
import type { Stamp } from './stamp.ts';
import { asData } from './written-out.ts';

export const drivenProcesses = scenario<Schedule, Driven>({
  id: 'driven-processes',
  title: 'Processes driven one by one, messages delayed and reordered',
  directed: [...directedSchedules, longLife],
  share: 60,
  seeded: (random) => seededSchedule(random, { processes: [1, 6], events: [3, 32] }),
  play: drive,
  invariants: [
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
  smaller: smallerSchedules,
  asData,
  fromData,
  trace: drawDriven,
});

/** An event being recorded, with the values to reread at the end. */
interface Recorded extends DrivenEvent {
  kept: Keepsake;
  keptMessage?: Keepsake;
}

/** Plays a schedule on the submission's processes, and records what they return. Throws only `Crash`. */
export function drive(schedule: Schedule, subject: Subject, log: Log): Driven {
  const { processes } = schedule;
  const made: DrivenProcess[] = [];
  const starts: Stamp[] = [];
  const events: Recorded[] = [];
  let during: Happening | null = null;
  const { sights } = subject;
  const see = <Deed extends object>(deed: Deed): Deed => {
    sights?.set(deed, sights.get(subject));
    return deed;
  };
  const witness: Witness = {
    starts(id) {
      const process = driveProcess(subject, id, processes);
      made.push(process);
      starts.push(see(process.clock()));
      return starts.length < processes || wrongStart({ starts, processes }) < 0;
    },
    happens(happening) {
      during = happening;
      // Discard earlier output, which belongs to no event.
      if (sights !== null) subject.printed();
      const event = see(take(happening, made[happening.process]!, events));
      if (sights !== null) event.printed = subject.printed();
      events.push(event);
      log.event(kindWords[event.kind], event.process, event.stamp.lamport, ...event.stamp.vector);
    },
  };
  try {
    play(schedule, witness);
    during = null;
    for (const event of events) {
      event.stampAtEnd = event.kept.again();
      if (event.keptMessage) event.messageAtEnd = event.keptMessage.again();
    }
  } catch (error) {
    const stopped = (because: string) =>
      driven(processes, starts, events, see({ during, because, printed: subject.printed() }));
    if (error instanceof Crash) error.trace ??= drawDriven(stopped('it threw'));
    if (!(error instanceof Malformed)) throw error;
    return stopped(error.message);
  }
  countDeliveries(events, log);
  return driven(processes, starts, events, null);
}

/** Performs one event and reads everything that it exposes. */
function take(happening: Happening, process: DrivenProcess, events: readonly Recorded[]): Recorded {
  const { kind, sentAt, peer, process: id } = happening;
  if (kind === 'send') {
    const { stamp, kept, addressed } = process.send(peer!);
    return { ...happening, stamp, kept, addressed, clock: process.clock(), stampAtEnd: stamp };
  }
  if (sentAt === undefined) {
    const { stamp, kept } = process.localEvent();
    return { ...happening, stamp, kept, clock: process.clock(), stampAtEnd: stamp };
  }
  const carried = events[sentAt]!.stamp;
  const { stamp, kept, message } = process.receive({ from: peer!, to: id, ...carried });
  const clock = process.clock();
  return { ...happening, stamp, kept, keptMessage: message, clock, stampAtEnd: stamp, messageAtEnd: carried };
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
