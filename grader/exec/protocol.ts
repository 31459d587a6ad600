/**
 * The program protocol as JSON lines (docs/reference/protocol.md): its version, its limits, and how a program can break
 * it. Raise the version if a change would break a program that works today.
 */
import type { Frame } from '#contract/judge/program-protocol.ts';
import { minuteMs } from '#contract/time-units.ts';

export const protocolVersion = 1;

/** The judge's first line, which the program must equal with its own. */
export const helloOf = (kata: string): string => JSON.stringify(['hello', protocolVersion, kata]);

/** Undefined unless the line is a JSON array. */
export function frameIn(line: string): Frame | undefined {
  try {
    const value = JSON.parse(line) as unknown;
    return Array.isArray(value) ? (value as Frame) : undefined;
  } catch {
    return undefined;
  }
}

/** The calls that wait for an `answer`. */
export const questions: readonly unknown[] = ['random', 'ask', 'draws', 'hash'];

export const lineUnitsMax = 1_000_000;
/** In one event. */
export const linesMax = 100_000;

/** Wall-clock time, because a program that has forgotten to flush uses no CPU time. */
export interface Timeouts {
  /** For `hello`, which may have to wait for a compiler. */
  startMs: number;
  eventMs: number;
}
export const defaultTimeouts: Timeouts = { startMs: minuteMs, eventMs: 10_000 };

/** Why a program cannot be judged. `event` is the judge's line that it was handling, and `line` is one of its own. */
export type Trouble = { event: string } & (
  | Stop
  | { kind: 'not-a-frame' | 'object' | 'huge' | 'endless' | 'extra' | 'wrong-hello'; line: string }
  | { kind: 'unknown-call'; line: string; advice: string | undefined }
  /** Two executions of one life had the same events, but not the same calls. Undefined stands for no call at all. */
  | { kind: 'unsteady' | 'sharing'; line: string | undefined; other: string | undefined; isReordered: boolean }
);

/** `last` is its last whole line in that event, and `partial` the text after its last line break. */
export interface Stop {
  kind: 'exited' | 'silent';
  last: string | undefined;
  partial: string;
}

/** Ends a task in the judge's thread. */
export class Troubled extends Error {
  readonly trouble: Trouble;

  constructor(trouble: Trouble) {
    super(trouble.kind);
    this.trouble = trouble;
  }
}
