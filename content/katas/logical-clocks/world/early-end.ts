/** Says why driving the processes ended early. Run complains in the same words as a verdict. */
import { at, Citation, finding, type Finding } from '#grader/check/finding.ts';
import { type Recording, type Stop, wrongStart } from './recording.ts';
import { type Stamp, stampText, zeroStamp } from './stamp.ts';

/** Cites a process's creation, which precedes every tick and is one event in the drawn trace. */
const atTheStart = (process: number, by: Stamp | Stop) => new Citation(process, 'at the start', by);

export function startedWrongly(execution: Recording): Finding | null {
  const { starts, processes } = execution;
  const process = wrongStart(execution);
  if (process < 0) return null;
  return finding`Process ${process} had the wrong clocks ${atTheStart(process, starts[process]!)}: ${stampText(starts[process]!)}. They must be ${stampText(zeroStamp(processes))}.`;
}

export function unreadable({ stopped, starts, events }: Recording): Finding | null {
  if (!stopped) return null;
  const { during, because } = stopped;
  if (!during)
    return finding`Process ${starts.length} has no valid clock ${atTheStart(starts.length, stopped)}: ${because}.`;
  const call = { local: 'localEvent()', send: 'send()', receive: 'receive()' }[during.kind];
  return finding`After ${call} on process ${during.process} ${at(events.length, stopped)}, ${because}.`;
}
