/**
 * What has happened in a game. Each happening becomes the diagram's mark of the same index. Here and in the rest of
 * this folder, `M` is a kata's message, `D` its disk and `S` what it knows of a node.
 */
import type { Call, Flight, StepKind } from '#grader/sim/world/schedule.ts';

export interface NodeEvent<M, D, S> {
  kind: StepKind;
  /** Counts from 1. The opening's events have 0. */
  move: number;
  node: number;
  received: Flight<M, D> | null;
  call?: Call;
  sent: readonly Flight<M, D>[];
  before: S;
  after: S;
  /** Set if the handler did not finish. */
  cut?: 'threw' | 'crashed';
}

export type Happening<M, D, S> = NodeEvent<M, D, S> | { kind: 'drop' | 'copy'; move: number; message: Flight<M, D> };

/** One copy of a message. */
export interface Copy<M, D, S> {
  message: Flight<M, D>;
  sentIn: Happening<M, D, S>;
  /** Null while it is in flight. */
  endedIn: Happening<M, D, S> | null;
  letter: string;
}

export interface History<M, D, S> {
  ids: readonly number[];
  /** What each node found at its first start. */
  disks: readonly (D | null)[];
  /** Now. */
  nodes: S[];
  happenings: Happening<M, D, S>[];
  copies: Copy<M, D, S>[];
}
