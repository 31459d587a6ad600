/** Reads what wire/waits.go says of a life's goroutines. It is hostile, so a verdict repeats only its line numbers. */
import { type Frame, lineIn } from '#contract/judge/program-protocol.ts';

/** One blocked goroutine. */
export interface Wait {
  goroutine: unknown;
  line: number;
  /** How many of the learner's functions are on its stack. */
  depth: number;
  /** The line that locked the mutex for which it waits. */
  lockedLine: number | undefined;
  waitedMs: number;
  /** In the words of Go's tracebacks: `chan send`. */
  reason: unknown;
  /** The timer for which it waits. A timer is `spent` if its `Stop` returned false to this goroutine. */
  timer: (typeof timerStates)[number];
  /** It owes the judge a response. */
  isHandler: boolean;
  /** `time.AfterFunc` started it. */
  isCallback: boolean;
  /** A sender and a receiver have met on its channel before. */
  wasRead: boolean;
  /** Their addresses. */
  channels: readonly unknown[];
}

/** A life between two events. */
export interface Waits {
  hasTimer: boolean;
  waits: Wait[];
}

const timerStates = ['none', 'running', 'stopped', 'spent'] as const;

export const waitsIn = ([first, ...others]: readonly Frame[]): Waits => ({
  hasTimer: first?.[0] === true,
  waits: others.flatMap((frame) => waitIn(frame) ?? []),
});

function waitIn(frame: Frame): Wait | undefined {
  const [goroutine, at, depth, lockedAt, waitedMs, reason, timer, isHandler, isCallback, wasRead, channels] = frame;
  const line = lineIn(at);
  if (line === undefined || typeof depth !== 'number' || typeof waitedMs !== 'number') return undefined;
  return {
    goroutine,
    line,
    depth,
    lockedLine: lineIn(lockedAt),
    waitedMs,
    reason,
    timer: timerStates.find((state) => state === timer) ?? 'none',
    isHandler: isHandler === true,
    isCallback: isCallback === true,
    wasRead: wasRead === true,
    channels: Array.isArray(channels) ? channels.filter((address) => address !== 0) : [],
  };
}
