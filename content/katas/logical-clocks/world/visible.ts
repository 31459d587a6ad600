/** The visible scenario that Run shows: three processes, fifty ticks, and the concurrent events. Nothing is judged. */
import type { RunResult } from '#contract/judge/judge-session.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { readPairs } from './pairs.ts';
import { callSimulate, drawLines, type Line, loadFunction, uniform } from './simulated.ts';
import { concurrentPairsStage, processStage, simulateStage } from './stages.ts';
import { summaryOf } from './summary.ts';
import { driven, processes, type Shown, ticks } from './visible-process.ts';

/** Shows as much as the learner has written. A `Crash` in `simulate` or `Process` propagates. */
export function visible(subject: Subject, seed: number, started: (stage: string) => boolean): RunResult | null {
  if (!started(processStage.id)) return null;
  const { ran, lines } = started(simulateStage.id) ? simulated(subject, seed) : driven(subject, seed);
  const answered = lines !== null && started(concurrentPairsStage.id) && pairsOf(subject, lines, ran.complaints);
  return { ...ran, ...answered, summary: summaryOf(lines, ran.complaints) };
}

/** An unreadable entry becomes a complaint, and the trace is cut off there. */
function simulated(subject: Subject, seed: number): Shown {
  const simulate = loadFunction(subject, 'simulate');
  const read = callSimulate(subject, simulate, { processes, ticks, fraction: uniform(seed) });
  const trace = drawLines(processes, read.lines);
  const complaints: string[] = [];
  if (read.malformed !== null && read.length === null)
    complaints.push(`simulate() did not return a trace: ${read.malformed}.`);
  else if (read.malformed !== null) complaints.push(`Event ${read.lines.length} cannot be read: ${read.malformed}.`);
  if (read.length !== null && read.length !== ticks)
    complaints.push(`The trace has ${read.length} events, but ${ticks} ticks were requested.`);
  return { ran: { kind: 'ran', trace, complaints }, lines: read.malformed === null ? read.lines : null };
}

/** An error here is a complaint, not a crash, so the learner still sees the trace. */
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
