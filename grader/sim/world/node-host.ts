/**
 * The world's state, and what a running node can do to it: send, set timers and save. Nothing is checked until the
 * node's handler has returned.
 */
import type { ProgramRealm } from '#contract/judge/judge-session.ts';
import type { Inspector } from '../inspector.ts';
import type { Census } from './census.ts';
import { dueAt } from './clock.ts';
import type { Host } from './environment.ts';
import { EventQueue } from './event-queue.ts';
import { Guard } from './guard.ts';
import type { Flight, NodeStep, Observer, Protocol, WorldSchedule } from './schedule.ts';
import { endTimer, type Item, type Slot, type Timer } from './slot.ts';
import { Wire } from './wire.ts';

/**
 * An empty array that has held an object. V8 types a plain `[]` as integers, and every loop over `sent` would then see
 * two kinds.
 */
export const nothing: readonly never[] = [{} as never].slice(1);

export abstract class NodeHost<M, D> implements Host<M, D> {
  /** The virtual clock, in milliseconds. */
  now = 0;
  readonly slots: Slot<M, D>[] = [];
  readonly step: NodeStep<M, D> = {
    at: 0,
    node: 0,
    kind: 'start',
    received: null,
    call: null,
    sent: nothing,
    glimpse: undefined,
  };
  readonly guard = new Guard();
  readonly protocol: Protocol<M, D>;
  /** Where the nodes' code lives. */
  realm: ProgramRealm & { census?: Census | null; inspector?: Inspector | null } = {
    handOver: (value) => value,
    Error,
  };
  schedule!: WorldSchedule<D>;

  protected readonly observer: Observer<M, D>;
  protected readonly queue = new EventQueue<Item<M, D>>();
  protected readonly wire = new Wire();
  protected flights = 0;
  /** The index of `step` in this schedule. */
  protected stepIndex = -1;
  /** Set if the node has crashed in the running handler: its disk at that moment. */
  protected crash: { disk: D | null } | null = null;
  /** The messages that the running handler has sent. This is `step.sent` once it has sent one. */
  #outbox: Flight<M, D>[] = [];

  constructor(protocol: Protocol<M, D>, observer: Observer<M, D>) {
    this.protocol = protocol;
    this.observer = observer;
  }

  /** Sends a node's message. Only its environment may call this. */
  send(slot: Slot<M, D>, to: number, message: M): void {
    if (this.crash !== null) return;
    this.realm.census?.call('send');
    const { index, disk } = slot;
    const flight: Flight<M, D> = { what: 'deliver', id: this.flights++, from: index, to, message, disk };
    if (this.step.sent === nothing) this.step.sent = this.#outbox = [flight];
    else this.#outbox.push(flight);
    if (this.protocol.referee) return this.protocol.referee.carry(flight);
    const wire = this.wire;
    wire.decide(index, to, this.now);
    if (wire.delayMs !== -1) this.queue.push(this.now + wire.delayMs, flight);
    if (wire.secondMs !== -1) this.queue.push(this.now + wire.secondMs, flight);
  }

  /**
   * Sets a node's timer and returns its number. Numbers begin at 1, because people test for a timer with `if (timer)`.
   * Only its environment may call this.
   */
  setTimer(slot: Slot<M, D>, milliseconds: number, given: () => unknown): number {
    const callback = this.realm.census?.timer(milliseconds, given) ?? given;
    const timer: Timer = {
      what: 'timer',
      node: slot.index,
      life: slot.life,
      callback,
      delayMs: milliseconds,
      setIn: this.stepIndex,
      firedIn: -1,
      clearedIn: -1,
      live: true,
    };
    this.queue.push(dueAt(slot, this.now, milliseconds), timer);
    this.protocol.referee?.noteTimer(slot.clock === null ? milliseconds : milliseconds / slot.clock.rate);
    return slot.timers.push(timer);
  }

  /** Cancels a live timer. Only its node's environment may call this. */
  clearTimer(timer: Timer): void {
    endTimer(timer);
    timer.clearedIn = this.stepIndex;
  }

  /** Writes a node's state to its disk. Only its environment may call this. */
  save(slot: Slot<M, D>, state: D): void {
    if (this.crash === null && this.observer.crashesBeforeSaving?.(slot.index, state) === true) this.cutShort();
    // A handler cannot be stopped halfway, so it must still read what it writes. The step's end takes that back.
    slot.disk = state;
  }

  /** Crashes the running node here: its handler's later messages and saves are lost, and a crash is the next step. */
  cutShort(): void {
    this.realm.inspector?.cutShort();
    this.crash ??= { disk: (this.slots[this.step.node] as Slot<M, D>).disk };
  }
}
