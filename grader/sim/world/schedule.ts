/** The world's types: schedules, steps and observers. */

import type { NodeFaultKind } from '#contract/verdict/faults.ts';
import type { Glimpse } from '../inspector.ts';
import type { WorldFault } from './faults.ts';
import type { Misused } from './guard.ts';

/** How the world reads and copies a kata's messages (M) and stable storage (D). */
export interface Protocol<M, D> {
  /** Reads a message once. Throws `Misuse` if it is malformed. */
  readMessage(raw: unknown): M;
  copyMessage(this: void, message: M): M;
  /** Reads the state that a node saves, once. Throws `Misuse` if it is malformed. */
  readDisk(raw: unknown): D;
  copyDisk(this: void, state: D): D;
  /** Set if nodes act only when they are called or receive: they have no `start`, timers, clock or random numbers. */
  passive?: true;
  /** Set if `disk.load` also answers outside a handler, so that a node's fields may be getters that read its disk. */
  loadsAnyTime?: true;
  /** Set if learners design their own messages. A node may then send to itself, and its constructor is its start. */
  referee?: Referee<M, D>;
}

/** Stands between the nodes and the world, and decides call by call what the schedule would otherwise fix in advance. */
export interface Referee<M, D> {
  hasDisk: boolean;
  /** The environment's further functions, by name. Their arguments are hostile, and they may throw `Misuse`. */
  calls: Readonly<Record<string, (given: unknown[]) => void>>;
  /** The running node is about to send or save. It may be crashed first, with `World.cutShort`. */
  before(action: 'send' | 'save'): void;
  /** The running node has set a timer that takes this long in true time. It stays on record for the rest of that life. */
  noteTimer(milliseconds: number): void;
  /** Replaces the network: the message arrives only through `World.arrive`. */
  carry(flight: Flight<M, D>): void;
}

/** A node as the submission made it. Its handlers may do anything, and are called in a `try`. */
export interface Instance<M> {
  start(): unknown;
  receive(from: number, message: M): unknown;
}

/**
 * A node's interface to the world. It answers only while one of the node's handlers runs, and treats arguments as
 * hostile.
 */
export interface Environment<M, D> {
  readonly id: number;
  readonly peers: readonly number[];
  send(to: number, message: M): void;
  /** Calls back after this many virtual milliseconds. Returns the timer's number, from 1. */
  setTimer(milliseconds: number, callback: () => unknown): number;
  clearTimer(timer: number): void;
  /** In [0, 1). */
  random(): number;
  /** Virtual milliseconds since the node started, unless its `Clock` is wrong. */
  now(): number;
  readonly disk: { load(): D | null; save(state: D): void };
}

/**
 * What happens to one message. Messages are counted per link, so that losing one does not shift the fates on other
 * links.
 */
export interface Fate {
  from: number;
  to: number;
  /** The message's number on that link, from 0. */
  nth: number;
  /** `drop`, or the delay in virtual milliseconds. `duplicate` is the delay of a second copy. */
  outcome: 'drop' | number;
  duplicate?: number;
}

export interface Network {
  delayMinMs: number;
  delayMaxMs: number;
  /** Chances in [0, 1] for each message. */
  loss: number;
  duplication: number;
  /** Chance of a delay up to `spikeMs`, which reorders. */
  spike: number;
  spikeMs: number;
}

/** A node's clock, which its timers follow too. */
export interface Clock {
  /** What it shows each time that the node starts, in whole milliseconds. */
  offsetMs: number;
  /** How many of its milliseconds pass in one of the world's. */
  rate: number;
}

export interface WorldSchedule<D> {
  /** The nodes' ids, distinct integers ≥ 0, by index. */
  ids: readonly number[];
  /** What is on each node's disk at the beginning. */
  disks: readonly (D | null)[];
  /** When each node first starts, by index. Default: at 0. */
  startsAt?: readonly number[];
  /** The ids of each group's nodes, by its name. Environments have `groups` only if this is set. */
  groups?: Readonly<Record<string, readonly number[]>> | undefined;
  /** By index. Default: every clock is right. */
  clocks?: readonly Clock[] | undefined;
  /** Seeds the nodes' `random()` and the messages' fates. */
  seed: number;
  /** How many of the first `random()` values are the same on all nodes, so that they tie and must diverge later. */
  commonDraws: number;
  /**
   * The stream of draws for each node, by index. Default: its own index. It lets a node keep its draws when another is
   * removed.
   */
  drawsOf?: readonly number[];
  network: Network;
  faults: readonly WorldFault[];
  /** The times at which the observer acts, in order, such as to send a scripted node's message. */
  moments: readonly number[];
  /** A counterexample's list of fates. If it is given, all other messages take `network.delayMinMs`. */
  fates: readonly Fate[] | null;
  /** From this time on, the network draws no losses, duplicates or spikes. */
  calmAt: number;
  endAt: number;
}

/** A message on its way. */
export interface Flight<M, D> {
  readonly what: 'deliver';
  id: number;
  from: number;
  to: number;
  message: M;
  /** What was on the sender’s disk when it was sent. */
  disk: D | null;
}

/** The judge's call of a running node's method, such as a client's request. */
export interface Call<Given = number | string> {
  readonly what: 'call';
  node: number;
  method: string;
  given: readonly Given[];
}

/** A `local` step is a `Call`. */
export type StepKind = 'start' | 'receive' | 'timer' | 'local' | NodeFaultKind;

/** Whether the step creates the node's instance and calls its `start`. */
export const isStart = (kind: StepKind): kind is 'start' | 'restart' => kind === 'start' || kind === 'restart';

/**
 * The event that has just taken place. The next event overwrites this object, but not the objects that it points to.
 */
export interface NodeStep<M, D> {
  at: number;
  node: number;
  kind: StepKind;
  /** The message received, if `kind` is `receive`. */
  received: Flight<M, D> | null;
  /** Set if `kind` is `local`. */
  call: Call | null;
  /** What the handler sent, in order. */
  sent: readonly Flight<M, D>[];
  /** Only while the execution is inspected. */
  glimpse?: Glimpse | undefined;
}

/** The kata's books and rules, which watch an execution. `afterStep` returns false to end it. */
export interface Observer<M, D> {
  /** Makes a node's instance; throws what the submission throws. */
  create(node: number, environment: object): Instance<M>;
  afterStep(step: NodeStep<M, D>): boolean;
  /**
   * Whether the running node crashes just before this save. Its step then ends there: the handler's later messages and
   * saves are lost, and a crash follows as the next step.
   */
  crashesBeforeSaving?(node: number, state: D): boolean;
  /** A message reached a node that is played by the judge instead of the submission. */
  scripted?(flight: Flight<M, D>): void;
  /**
   * One of the schedule's moments has come. The world makes the calls that it returns with no other event between them.
   * It asks for each after the one before, so a generator can check a call's condition at the moment of the call.
   */
  moment?(index: number): Iterator<Call> | void;
}

export type Ending =
  | { kind: 'ended' }
  | { kind: 'stopped' }
  | { kind: 'threw'; thrown: unknown }
  | ({ kind: 'misused' } & Misused);
