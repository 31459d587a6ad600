/**
 * Traces that the judge builds and passes to the submission. Their stamps are correct unless the schedule falsifies
 * some.
 */
import type { Trace } from '#contract/verdict/trace.ts';
import { type HappensBefore, happensBefore } from '#grader/check/happens-before.ts';
import { drawHappening, plain } from '../../world/drawing.ts';
import { type Happening, historyOf } from '../../world/execution.ts';
import { type Schedule, timesOf } from '../../world/schedule.ts';
import { type Stamp, sameStamp } from '../../world/stamp.ts';

export interface Given {
  processes: number;
  history: readonly Happening[];
  truth: HappensBefore;
  /** Each line's stamp: the correct one, unless the schedule claims otherwise. */
  stamps: readonly Stamp[];
}

/** Plays a schedule without the submission, and stamps its events: correctly, except where the schedule has a claim. */
export function givenBy(schedule: Schedule): Given {
  const { processes, claims } = schedule;
  const history = historyOf(schedule);
  const truth = happensBefore(processes, history);
  const times = claims.length > 0 ? timesOf(schedule) : [];
  const stamps = history.map((_, event) => {
    const claim = claims.find(({ at }) => at === times[event]);
    return { lamport: claim?.lamport ?? truth.lamport[event]!, vector: claim?.vector ?? truth.vectors[event]! };
  });
  return { processes, history, truth, stamps };
}

/** How many of the trace's stamps are not the true ones. */
export const corruptedIn = ({ truth, stamps }: Given): number =>
  stamps.filter((stamp, index) => !sameStamp(stamp, trueStamp(truth, index))).length;

const trueStamp = (truth: HappensBefore, index: number) =>
  plain({ lamport: truth.lamport[index]!, vector: truth.vectors[index]! });

/**
 * Draws the trace as the program received it. A falsified stamp is marked, so that nobody takes it for the learner's
 * mistake, and the ledger has the true one.
 */
export function drawGiven({ processes, history, truth, stamps }: Given): Trace {
  const events = history.map((event, index) => {
    const real = trueStamp(truth, index);
    const stamp = stamps[index]!;
    const carried = stamps[event.sentAt ?? index]!;
    return {
      ...drawHappening(event, index, carried),
      ...(sameStamp(stamp, real)
        ? { state: plain(stamp) }
        : { state: { ...plain(stamp), corrupted: true }, ledger: real }),
    };
  });
  if (events.length > 0) return { nodes: processes, events };
  return { nodes: processes, events: [{ at: 0, node: 0, kind: 'start', state: {} }] };
}
