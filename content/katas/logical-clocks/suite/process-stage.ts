/** The first stage, `Process`. It is also all that an attempt from memory asks for. */
import { readParts } from '../../../../grader/kit/reading.ts';
import type { Stage } from '../../../../grader/kit/stages.ts';
import type { Started } from '../../../../grader/kit/started.ts';
import type { Subject } from '../../../../grader/kit/subject.ts';
import * as clock from './clock-invariants.ts';
import { drivenProcesses } from './driven-processes.ts';
import * as process from './process-invariants.ts';
import { isUnwritten } from './unwritten.ts';

export const processStage = {
  id: 'process',
  title: '`Process`',
  scenarios: [drivenProcesses],
  started,
} satisfies Stage;

/** Worst first. */
export const processRules = [
  process.clocksStartAtZero,
  process.stampsWellFormed,
  process.messageNamesBothEnds,
  process.stampsNeverChange,
  process.messageLeftAsReceived,
  process.stampIsClockAfterEvent,

  clock.onlyOwnEntryMoves,
  clock.ownEntryCountsEvents,
  clock.mergeTakesMaximum,
  clock.lamportAdvancesByOne,
  clock.lamportExceedsBoth,
  clock.vectorOrderIsCausality,
];

/** The schedules need all three methods, so a half-written class waits for the first that it lacks. */
function started(subject: Subject): Started {
  const { Process } = readParts(subject, 'the module', subject.load(), ['Process']);
  const made = subject.touch(() => new (Process as new (...all: number[]) => Record<string, unknown>)(0, 2));
  const message = subject.handOver({ from: 1, to: 0, lamport: 1, vector: [0, 1] });
  const calls = Object.entries({ localEvent: [], send: [1], receive: [message] });
  const unwritten = calls.filter(([name, args]) => {
    const method = subject.touch(() => made[name]);
    return isUnwritten(subject, name, method, () => Reflect.apply(method as () => unknown, made, args));
  });
  const [name] = unwritten[0] ?? [];
  if (name === undefined) return true;
  return unwritten.length < calls.length && { missing: `\`Process.${name}\`` };
}
