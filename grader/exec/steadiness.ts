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
}

/** Undefined if every life repeats its calls. */
export async function findUnsteadiness(runTask: RunTask): Promise<Found | undefined> {
  const all = await runTask('replay', {});
  if (all.kind === 'trouble') return all;
  if (!all.result) return undefined;
  const { result: difference, exit } = all;

  const first = await runTask('replay', { only: difference });
  if (first.kind === 'trouble') return first;
  const second = await runTask('replay', { only: difference });
  if (second.kind === 'trouble') return second;
  const unsteady = disagreement(first.result, second.result);
  if (unsteady) return { trouble: { kind: 'unsteady', ...unsteady }, exit };

  // Alone, the life is steady. So something reached it from another: a line that came too late, or a variable.
  const { event, recorded, replayed } = first.result ?? difference;
  const [line, other] = first.result ? [recorded, replayed] : [replayed, recorded];
  return (await findExtra(runTask, difference.execution)) ?? { trouble: { kind: 'sharing', event, line, other }, exit };
}

/** A line after `done` looks like part of the next event, so only a separate task can tell where it belongs. */
export async function findExtra(runTask: RunTask, execution?: number): Promise<Found | undefined> {
  const finished = await runTask('findExtra', { execution });
  return finished.kind === 'trouble' && finished.trouble.kind === 'extra' ? finished : undefined;
}

/** The first line on which two replays of one life differ from each other. Each followed the transcript until `at`. */
function disagreement(one: Difference | undefined, other: Difference | undefined) {
  const [earlier, later] = (one?.at ?? Infinity) <= (other?.at ?? Infinity) ? [one, other] : [other, one];
  if (!earlier) return undefined;
  const instead = later?.at === earlier.at ? later.replayed : earlier.recorded;
  return instead === earlier.replayed ? undefined : { event: earlier.event, line: earlier.replayed, other: instead };
}
