/** Plays a schedule on the submission's processes, and records what they return. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Log } from '#grader/kit/world/log.ts';
import { Malformed } from '#grader/kit/world/reading.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import type { Glimpse } from '#grader/sim/inspector.ts';
import { driveProcess, type DrivenProcess, type KeptValue } from './driven-process.ts';
import { type Happening, play, type Witness } from './execution.ts';
import { kindWords } from './kinds.ts';
import { drawRecording, type DrivenEvent, type Recording, wrongStart } from './recording.ts';
import type { Schedule } from './schedule.ts';
import type { Stamp } from './stamp.ts';

/** An event being recorded, with the values to reread at the end. */
interface Recorded extends DrivenEvent {
  kept: KeptValue;
  keptMessage?: KeptValue;
}

/** Throws only a `Crash`, whose trace comes from `draw`. */
export function record(
  schedule: Schedule,
  subject: Subject,
  log: Log,
  draw: (crashed: Recording) => Trace = drawRecording,
): Recording {
  const { processes } = schedule;
  const made: DrivenProcess[] = [];
  const starts: Stamp[] = [];
  const events: Recorded[] = [];
  let during: Happening | null = null;
  let glimpse: Glimpse | undefined;
  const { origins, inspector } = subject;
  const see = <Action extends object>(action: Action): Action => {
    origins?.set(action, origins.get(subject));
    return action;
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
      if (origins !== null) subject.printed();
      const process = made[happening.process]!;
      glimpse = inspector?.begin(happening.process, events.length);
      const event = see(take(happening, process, events));
      inspector?.end(process.acting);
      if (glimpse) event.glimpse = glimpse;
      if (origins !== null) event.printed = subject.printed();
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
    const unfinished = during as Happening | null;
    if (unfinished) inspector?.end(made[unfinished.process]!.acting);
    const stopped = (because: string) => ({
      processes,
      starts,
      events,
      stopped: see({ during, because, printed: subject.printed(), glimpse }),
    });
    if (error instanceof Crash) error.trace ??= draw(stopped('it threw'));
    if (!(error instanceof Malformed)) throw error;
    return stopped(error.message);
  }
  return { processes, starts, events, stopped: null };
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
