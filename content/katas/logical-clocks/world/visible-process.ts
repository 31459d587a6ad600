/** What Run shows of `Process` alone: the judge drives three of them through fifty events. Nothing is judged. */
import type { RunResult } from '#contract/judge/judge-session.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { startedWrongly, unreadable } from './early-end.ts';
import { record } from './record.ts';
import { drawRecording, type Recording } from './recording.ts';
import type { Move, Schedule } from './schedule.ts';

/** The size of every Run. */
export const processes = 3;
export const ticks = 50;

/** Most messages arrive within a few events, and some overtake others. */
function scheduleOf(seed: number): Schedule {
  const random = randomOf(seed);
  const moves = Array.from({ length: ticks }, (_, message): Move => {
    const [at, process] = [10 * message, random.below(processes)];
    if (random.chance(0.5)) return { kind: 'local', at, process };
    return { kind: 'send', at, process, to: (process + random.between(1, processes - 1)) % processes, message };
  });
  const network = { delayMinMs: 5, delayMaxMs: 50, loss: 0, duplication: 0, spike: 0, spikeMs: 0, seed };
  return { processes, moves, network, events: ticks, claims: [] };
}

/** A `Crash` in the submission propagates. */
export const driveVisibly = (subject: Subject, seed: number): Recording => record(scheduleOf(seed), subject, silent);

/** Draws the submission's own clocks. If they ended the execution early, a complaint says why. */
export function showDriven(execution: Recording): Extract<RunResult, { kind: 'ran' }> {
  const { nodes, events } = drawRecording(execution);
  const stop = startedWrongly(execution) ?? unreadable(execution);
  return {
    kind: 'ran',
    trace: { nodes, events: events.map(({ ledger: _, ...event }) => event) },
    complaints: stop ? [stop.message] : [],
  };
}

export const visibleProcess = (subject: Subject, seed: number): RunResult => showDriven(driveVisibly(subject, seed));
