/** The parts of a world that its processes and lines use: its clock, its history and the code that it runs. */
import type { Microtasks, Origins } from '#contract/judge/judge-session.ts';
import type { Inspector } from '../inspector.ts';
import type { Census } from '../world/census.ts';
import type { History } from './history.ts';
import type { Types } from './service.ts';

interface Clock {
  /** Virtual milliseconds. Lines and timers keep them whole. */
  readonly now: number;
  /** Callbacks that are due at the same time run in the order in which they were given. */
  at(time: number, callback: () => void): void;
}

/** The part of the kit's `Subject` that a world needs. */
export interface Programs {
  readonly Error: ErrorConstructor;
  readonly microtasks: Microtasks;
  readonly origins: Origins | null;
  readonly census?: Census | null;
  readonly inspector?: Inspector | null;
  crash(thrown: unknown): Error;
  misuse(message: string, by: unknown): Error;
  escaped(): { error: string; thrown: unknown } | undefined;
  printed(): string;
}

export interface WorldContext<T extends Types> extends Clock {
  readonly history: History<T>;
  readonly programs: Programs;
  /** The most calls between two awaits. One more is a misuse, so that a loop without an await cannot fill the memory. */
  readonly asksMax: number;
}
