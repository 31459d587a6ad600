/** What the main thread asks of the judge's thread, and what it hears back. Types only. */
import type { JudgeScript } from '../sandbox/bundle.ts';
import type { Job } from '../sandbox/child-protocol.ts';
import type { Outcome } from '../sandbox/outcome.ts';
import type { Settled } from '../sandbox/processes/cut-short.ts';
import type { Link } from './link.ts';
import type { Trouble } from './protocol.ts';

/** A life in the transcript. */
export interface LifeIndex {
  execution: number;
  life: number;
}

/** A replayed life did not repeat the transcript's line at index `at`. */
export interface Difference extends LifeIndex {
  at: number;
  event: string;
  recorded: string;
  /** Undefined if the program stopped instead. */
  replayed: string | undefined;
  /** Whether the rest of the event had the same words and numbers, but in another order. */
  isReordered: boolean;
}

/** Each task gets a new process of the program's. All but the first work on the transcript that it leaves. */
export interface Tasks {
  judge(task: { script: JudgeScript; seed: number; job: Job }): Outcome;
  /** Replays that life, or else every life, each by itself. */
  replay(task: { only?: LifeIndex }): Difference | undefined;
  /** Repeats that execution, or else the last, and the one before it. Its only finding is the trouble `extra`. */
  findExtra(task: { execution?: number }): undefined;
  /** Replays that life as a watched one, and finds the source line that makes the call at `at`. */
  findLine(task: LifeIndex & { at: number }): number | undefined;
}

export type Request = {
  [Name in keyof Tasks]: { name: Name; task: Parameters<Tasks[Name]>[0]; kata: string; link: Link };
}[keyof Tasks];

export type TaskAnswer<Result> = { kind: 'result'; result: Result } | { kind: 'trouble'; trouble: Trouble };

export type Reply = TaskAnswer<unknown> | Settled | { kind: 'progress'; schedules: number; of: number };
