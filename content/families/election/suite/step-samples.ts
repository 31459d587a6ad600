/** What the passed steps show that the lessons of all elections share. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { StepSample } from '#grader/kit/stages.ts';
import { nthEvent } from '#grader/kit/step-sample.ts';
import type { Schedule } from '../world/schedule.ts';
import { beyondMs, cut, fault, schedule, stop, trouble } from './schedules/building-blocks.ts';

export type ElectionSample = StepSample<Schedule>;

/** By stage: one for each of its steps. */
export type ElectionSamples = Partial<Record<string, readonly ElectionSample[]>>;

export const nthDeed = (nth: number, deed: 'lead' | 'follow' | 'stopped'): ((trace: Trace) => number) =>
  nthEvent(nth, ({ ledger }: TraceEvent) =>
    (ledger?.['deeds'] as { kind: string }[])?.some(({ kind }) => kind === deed),
  );

/** The judge's own marks come later, such as the deadline for a leader that an early step cannot meet. */
const lastMessage = ({ events }: Trace): number => events.findLastIndex(({ message }) => message);

/** A lone node, unless `parts` has more. */
export const shown = (parts: Partial<Schedule>, until = lastMessage): ElectionSample => ({
  schedules: [schedule({ starts: [0], drains: false, ...parts })],
  until,
});

export const pair = [0, 200];
const stopped = [fault(400, 'leader', stop)];
const cutOff = [fault(100, 'leader', cut(beyondMs))];

export const handingOver = [
  shown({ faults: stopped }, nthDeed(1, 'stopped')),
  shown({ starts: pair, faults: stopped }, nthDeed(2, 'lead')),
];
export const stoppingMidCall = shown({ troubles: [trouble({ nth: 1, fault: stop })] });
export const outlasting = [
  shown({ faults: cutOff }, nthDeed(1, 'follow')),
  shown({ faults: cutOff }, nthDeed(2, 'lead')),
];
