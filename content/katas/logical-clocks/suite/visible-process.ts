/** What Run shows of `Process` alone: the judge drives three of them through fifty events. Nothing is judged. */
import type { RunResult } from '../../../../contract/judge-session.ts';
import { silent } from '../../../../grader/kit/log.ts';
import type { Subject } from '../../../../grader/kit/subject.ts';
import { randomOf } from '../../../../grader/sim/random.ts';
import { drawDriven, type Driven, wrongStart } from './driven.ts';
import { drive } from './driven-processes.ts';
import { clocksStartAtZero, stampsWellFormed } from './process-invariants.ts';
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
export const driveVisibly = (subject: Subject, seed: number): Driven => drive(scheduleOf(seed), subject, silent);

/** Draws the submission's own clocks. If they ended the execution early, a complaint says why. */
export function showDriven(execution: Driven): Extract<RunResult, { kind: 'ran' }> {
  const { nodes, events } = drawDriven(execution);
  const stop = (wrongStart(execution) < 0 ? stampsWellFormed : clocksStartAtZero).check(execution);
  return {
    kind: 'ran',
    trace: { nodes, events: events.map(({ ledger: _, ...event }) => event) },
    complaints: stop ? [stop.message] : [],
  };
}

export const visibleProcess = (subject: Subject, seed: number): RunResult => showDriven(driveVisibly(subject, seed));
