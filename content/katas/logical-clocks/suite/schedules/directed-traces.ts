/** The largest traces that the prompt allows `concurrentPairs` and `verify` to get, one of each shape. */
import { type Move, type Schedule, written } from '../../world/schedule.ts';

export const processesMax = 6;
export const eventsMax = 40;

/** One chain of twenty messages, passed round a ring. Their numbers fall to 0, with gaps. */
const relayAmong = (processes: number): Schedule =>
  written(
    processes,
    Array.from({ length: eventsMax / 2 }, (_, hop): Move => {
      const process = hop % processes;
      const to = (hop + 1) % processes;
      return {
        kind: 'send',
        at: 2 * hop,
        process,
        to,
        message: 50 * (eventsMax / 2 - 1 - hop),
        arrivesAt: 2 * hop + 1,
      };
    }),
  );

/** No messages at all. */
const silenceAmong = (processes: number): Schedule =>
  written(
    processes,
    Array.from({ length: eventsMax }, (_, at): Move => ({ kind: 'local', at, process: at % processes })),
  );

/** Twenty messages are in flight at once, and arrive last first. */
const overtaking = written(
  3,
  Array.from({ length: eventsMax / 2 }, (_, at): Move => {
    return { kind: 'send', at, process: at % 2, to: 2, message: at, arrivesAt: eventsMax - 1 - at };
  }),
);

export const longRelay = relayAmong(processesMax);
export const longSilence = silenceAmong(processesMax);

export const largestTraces: readonly Schedule[] = [longRelay, relayAmong(2), longSilence, silenceAmong(1), overtaking];
