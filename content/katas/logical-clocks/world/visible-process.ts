/** What Run shows of `Process` alone: the judge drives three of them through fifty events. Nothing is judged. */
import type { RunResult } from '#contract/judge/judge-session.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { startedWrongly, unreadable } from './early-end.ts';
import { linesOf } from './pairs.ts';
import { record } from './record.ts';
import { drawRecording } from './recording.ts';
import type { Move, Schedule } from './schedule.ts';
import type { Line } from './simulated.ts';
import { summaryOf } from './summary.ts';

/** The size of every Run. */
export const processes = 3;
export const ticks = 50;

/** Most messages arrive within a few events, and some overtake others. */
function scheduleOf(seed: number): Schedule {
  const random = randomOf(seed);
  const moves = Array.from({ length: ticks }, (_, message): Move => {
    const at = 10 * message;
    const process = random.below(processes);
    if (random.chance(0.5)) return { kind: 'local', at, process };
    return { kind: 'send', at, process, to: (process + random.between(1, processes - 1)) % processes, message };
  });
  const network = { delayMinMs: 5, delayMaxMs: 50, loss: 0, duplication: 0, spike: 0, spikeMs: 0, seed };
  return { processes, moves, network, events: ticks, claims: [] };
}

/** An execution to draw, and its events: null if some could not be read. */
export interface Shown {
  ran: Extract<RunResult, { kind: 'ran' }>;
  lines: readonly Line[] | null;
}

/** Draws the submission's own clocks. If they ended the execution early, a complaint says why. A `Crash` propagates. */
export function driven(subject: Subject, seed: number): Shown {
  const execution = record(scheduleOf(seed), subject, silent);
  const { nodes, events } = drawRecording(execution);
  const trace = { nodes, events: events.map(({ ledger: _, ...event }) => event) };
  const stop = startedWrongly(execution) ?? unreadable(execution);
  const stamps = execution.events.map(({ stamp }) => stamp);
  return {
    ran: { kind: 'ran', trace, complaints: stop ? [stop.message] : [] },
    lines: stop ? null : linesOf({ history: execution.events, stamps }),
  };
}

export function visibleProcess(subject: Subject, seed: number): RunResult {
  const { ran, lines } = driven(subject, seed);
  return { ...ran, summary: summaryOf(lines, ran.complaints) };
}
