/** The visible scenario that Run shows: three processes, fifty ticks, and the concurrent events. Nothing is judged. */
import type { RunResult } from '../../../../contract/judge-session.ts';
import { Crash, type Subject } from '../../../../grader/kit/subject.ts';
import { readPairs } from './answer.ts';
import { sequence } from './sequences.ts';
import { callSimulate, drawLines, type Line, loadFunction } from './simulated.ts';

const processes = 3;
const ticks = 50;

/**
 * Runs the scenario. An unreadable entry becomes a complaint, and the trace is cut off there. A `Crash` in `simulate`
 * propagates.
 */
export function visible(subject: Subject, seed: number): RunResult {
  const simulate = loadFunction(subject, 'simulate');
  const read = callSimulate(subject, simulate, { processes, ticks, fraction: sequence('seeded', seed) });
  const trace = drawLines(processes, read.lines);
  const complaints: string[] = [];
  if (read.malformed !== null && read.length === null)
    complaints.push(`simulate() did not return a trace: ${read.malformed}.`);
  else if (read.malformed !== null) complaints.push(`Event ${read.lines.length} cannot be read: ${read.malformed}.`);
  if (read.length !== null && read.length !== ticks)
    complaints.push(`The trace has ${read.length} events, but ${ticks} ticks were requested.`);
  if (read.malformed !== null) return { kind: 'ran', trace, complaints };
  return { kind: 'ran', trace, ...pairsOf(subject, read.lines, complaints), complaints };
}

/**
 * An error here is a complaint, not a crash, so a learner who has not written `concurrentPairs` yet still sees the
 * trace.
 */
function pairsOf(subject: Subject, lines: readonly Line[], complaints: string[]): { pairs?: [number, number][] } {
  try {
    const concurrentPairs = loadFunction(subject, 'concurrentPairs') as (trace: unknown) => unknown;
    const copy = subject.handOver(lines.map((line) => ({ ...line, vector: [...line.vector] })));
    const { pairs, malformed } = readPairs(
      subject,
      subject.call('concurrentPairs()', () => concurrentPairs(copy)),
      2 * ticks * ticks,
    );
    if (malformed !== null) complaints.push(`The result of concurrentPairs() cannot be read: ${malformed}.`);
    return { pairs: pairs.filter(([i, j]) => i < lines.length && j < lines.length).map(([i, j]) => [i, j]) };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    complaints.push(`concurrentPairs() threw: ${error.message}`);
    return {};
  }
}
