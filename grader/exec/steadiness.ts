/**
 * A pass means little, and a counterexample may mislead, unless each life's calls follow from its events alone. So a
 * new process replays the lives one by one. If one differs, further processes find out why.
 */
import type { ProcessExit } from './process.ts';
import type { Trouble } from './protocol.ts';
import type { RunTask } from './task-runner.ts';
import type { Difference } from './tasks.ts';

export interface Found {
  trouble: Trouble;
  exit: ProcessExit;
  /** Set if a life did not repeat its calls. */
  difference?: Difference;
}

/** A set of two may take its order from the process. With so many, they all agree by chance once in 128 times. */
const processesMax = 8;

/** Undefined if every life repeats its calls. */
export async function findUnsteadiness(runTask: RunTask): Promise<Found | undefined> {
  const all = await runTask('replay', {});
  if (all.kind === 'trouble') return all;
  if (!all.result) return undefined;
  const { result: difference, exit } = all;

  const first = await runTask('replay', { only: difference });
  if (first.kind === 'trouble') return first;
  for (let processes = 2; processes <= processesMax; processes++) {
    const next = await runTask('replay', { only: difference });
    if (next.kind === 'trouble') return next;
    const unsteady = disagreement(first.result, next.result);
    if (unsteady) return { ...unsteady, exit };
  }

  // Alone, the life is steady. So something reached it from another: a line that came too late, or a variable.
  const shown = first.result ?? difference;
  const { event, recorded, replayed, isReordered } = shown;
  const [line, other] = first.result ? [recorded, replayed] : [replayed, recorded];
  const trouble: Trouble = { kind: 'sharing', event, line, other, isReordered };
  return (await findExtra(runTask, difference.execution)) ?? { trouble, exit, difference: shown };
}

/** A line after `done` looks like part of the next event, so only a separate task can tell where it belongs. */
export async function findExtra(runTask: RunTask, execution?: number): Promise<Found | undefined> {
  const finished = await runTask('findExtra', { execution });
  return finished.kind === 'trouble' && finished.trouble.kind === 'extra' ? finished : undefined;
}

/** The first line on which two replays of one life differ from each other. Each followed the transcript until `at`. */
function disagreement(one: Difference | undefined, other: Difference | undefined): Omit<Found, 'exit'> | undefined {
  const [earlier, later] = (one?.at ?? Infinity) <= (other?.at ?? Infinity) ? [one, other] : [other, one];
  if (!earlier) return undefined;
  const instead = later?.at === earlier.at ? later.replayed : earlier.recorded;
  const { event, replayed: line, isReordered } = earlier;
  if (instead === line) return undefined;
  return { trouble: { kind: 'unsteady', event, line, other: instead, isReordered }, difference: earlier };
}
