/** A node's place in the world, and what can fall due in it. */
import type { WorldFault } from './faults.ts';
import type { Call, Clock, Flight, Instance, WorldSchedule } from './schedule.ts';

/** A timer is live until it is cleared or fires. A timer from an earlier life of its node is dead, too. */
export interface Timer {
  readonly what: 'timer';
  readonly node: number;
  readonly life: number;
  callback: () => unknown;
  readonly delayMs: number;
  /** The indices of the steps in which it was set, fired and was cleared; -1 for what has not happened. */
  readonly setIn: number;
  firedIn: number;
  clearedIn: number;
  live: boolean;
}

const nothingToCall = (): void => undefined;

/** A dead timer stays on record, so it lets go of its callback, whose closure may hold much of the program's memory. */
export function endTimer(timer: Timer): void {
  timer.live = false;
  timer.callback = nothingToCall;
}

/**
 * An event that the schedule or the observer decides. These are rarer than messages and timers, so they share one
 * shape.
 */
export interface Due {
  readonly what: 'fault' | 'start' | 'moment';
  /** Virtual milliseconds. */
  readonly at: number;
  /** The node that starts, or the moment's index. */
  readonly index: number;
  readonly fault: WorldFault | null;
}

export type Item<M, D> = Flight<M, D> | Timer | Due | Call;

export interface Slot<M, D> {
  readonly index: number;
  id: number;
  up: boolean;
  paused: boolean;
  scripted: boolean;
  /** Every crash raises it, which identifies the timers of an earlier life. */
  life: number;
  startedAt: number;
  /** Null if it is right. */
  clock: Clock | null;
  draws: number;
  instance: Instance<M> | null;
  disk: D | null;
  /** Deliveries and timers that fell due during a pause. */
  backlog: Item<M, D>[];
  /** This life's timers, in the order of their numbers, which begin at 1. */
  timers: Timer[];
  environment: object;
}

/** Creates an empty slot. */
export function slotAt<M, D>(index: number): Slot<M, D> {
  return {
    index,
    id: index,
    up: false,
    paused: false,
    scripted: false,
    life: 0,
    startedAt: 0,
    clock: null,
    draws: 0,
    instance: null,
    disk: null,
    backlog: [],
    timers: [],
    environment: {},
  };
}

/** Resets a slot for the beginning of a schedule. */
export function renewed<M, D>(slot: Slot<M, D>, { ids, disks, clocks }: WorldSchedule<D>, scripted: boolean): void {
  slot.id = ids[slot.index] as number;
  slot.up = scripted;
  slot.paused = false;
  slot.scripted = scripted;
  slot.life = 0;
  slot.startedAt = 0;
  slot.clock = clocks?.[slot.index] ?? null;
  slot.draws = 0;
  slot.instance = null;
  slot.disk = disks[slot.index] ?? null;
  emptied(slot.backlog);
  slot.timers = [];
}

/** Crashes the slot's node, which keeps only its disk. */
export function crashed(slot: Slot<unknown, unknown>): void {
  slot.up = false;
  slot.life++;
  slot.instance = null;
  for (const timer of slot.timers) timer.callback = nothingToCall;
  emptied(slot.backlog);
}

/** Setting `length` takes V8's slow path, even if nothing changes. */
function emptied(list: unknown[]): void {
  if (list.length > 0) list.length = 0;
}
