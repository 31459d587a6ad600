/**
 * The world of a cluster's nodes: one virtual clock, a network that loses, delays, duplicates and reorders, and nodes
 * that crash, restart with only their disk, pause and resume. It is deterministic: one schedule gives one execution,
 * byte for byte.
 *
 * This file decides which event comes next. `StepRunner` carries it out, and `NodeHost` answers the node's calls. They
 * are base classes for speed: handling steps in an object of their own makes Raft's verdicts about 5 % slower.
 */
import type { ProgramRealm } from '#contract/judge/judge-session.ts';
import { Agenda } from './agenda.ts';
import type { WorldFault } from './faults.ts';
import { Places } from './places.ts';
import type { Ending, Fate, Flight, WorldSchedule } from './schedule.ts';
import type { Item } from './slot.ts';
import { StepRunner } from './step-runner.ts';

/**
 * More events than this within one virtual second is a flood: a timer of 0 ms that arms itself again. The limit is a
 * rate, so that a long schedule does not fail a node that passes the short ones. A kata's prompt must state it.
 */
const eventsPerSecondMax = 60_000;

/** Executes schedules one at a time and reuses its buffers, so read `fates()` before the next one. */
export class World<M, D> extends StepRunner<M, D> {
  /** Events that have taken place in this schedule. */
  events = 0;

  readonly #agenda = new Agenda();
  #places = new Places(this);
  /** When the second that is being counted began, and how many events had taken place by then. */
  #secondAt = 0;
  #eventsBefore = 0;

  /** Sets the nodes' realm, and drops environments that were made for another. */
  serve(realm: ProgramRealm): void {
    if (realm === this.realm) return;
    this.realm = realm;
    this.#places = new Places(this);
  }

  /** Executes one schedule to its end. The observer plays the `scripted` nodes. */
  execute(schedule: WorldSchedule<D>, scripted: readonly boolean[]): Ending {
    this.#reset(schedule, scripted);
    for (;;) {
      const ending = this.#next();
      if (ending !== null) return ending;
    }
  }

  /**
   * Like `execute`, for nodes that may leave work in promises. Yields after each handler, before the observer inspects
   * the node.
   */
  *executing(schedule: WorldSchedule<D>, scripted: readonly boolean[]): Generator<void, Ending> {
    this.#reset(schedule, scripted);
    this.awaitsPromises = true;
    for (;;) {
      let ending = this.#next();
      if (this.returned) {
        yield;
        this.returned = false;
        ending = this.settle();
      }
      if (ending !== null) return ending;
    }
  }

  /** Schedules a fault during an execution, in response to the event that the observer is watching. */
  inject(fault: WorldFault): void {
    this.queue.push(fault.at, { what: 'fault', at: fault.at, index: 0, fault });
  }

  /** Puts a scripted node's message on the network, to arrive after exactly that delay. */
  sendScripted(from: number, to: number, message: M, delayMs: number): void {
    this.queue.push(this.now + delayMs, { what: 'deliver', id: this.flights++, from, to, message, disk: null });
  }

  /** Schedules another moment. The observer receives `index` plus the number of the schedule's own moments. */
  moment(at: number, index: number): void {
    this.queue.push(at, { what: 'moment', at, index: this.schedule.moments.length + index, fault: null });
  }

  /** Like `moment`, but it comes before the messages and timers of its time, however late it was planned. */
  plan(at: number, index: number): void {
    this.#agenda.add({ what: 'moment', at, index, fault: null });
  }

  /** Keeps a message's place among the events of its time, while its referee has yet to decide on that time. */
  reserve(): number {
    return this.queue.reserve();
  }

  /** Lets a message that a referee carries, or a copy of it, arrive at this time. `order` is a reserved place. */
  arrive(flight: Flight<M, D>, at: number, order?: number): void {
    this.queue.push(at, flight, order);
  }

  /** How many messages, timers and added events are waiting for their time. */
  get pending(): number {
    return this.queue.size;
  }

  isCut(from: number, to: number): boolean {
    return this.wire.isCut(from, to);
  }

  /**
   * Makes the network reliable, even if the schedule lists further fates: for another program, those may fall into the
   * calm. Returns the time by which all that is pending has happened.
   */
  calmDown(): number {
    this.wire.calmDown();
    return Math.max(this.now, this.queue.lastAt());
  }

  /** The fate of every message sent so far, as a list that replays them. */
  fates(): Fate[] {
    return this.wire.fates();
  }

  /** Runs the next event. Returns null if the execution continues. */
  #next(): Ending | null {
    if (this.calls !== null) {
      const call = this.calls.next();
      if (call.done !== true) return this.makeCall(call.value);
      this.calls = null;
    }
    // On a tie, the schedule's own events come first, because they were decided before everything in the queue.
    const decidedAt = this.#agenda.nextAt();
    const queuedAt = this.queue.nextAt();
    const at = Math.min(decidedAt, queuedAt);
    if (at > this.schedule.endAt || at === Infinity) return { kind: 'ended' };
    if (at - this.#secondAt >= 1_000) {
      this.#secondAt = at;
      this.#eventsBefore = this.events;
    }
    if (++this.events - this.#eventsBefore > eventsPerSecondMax)
      return { kind: 'misused', message: floodMessage(at - this.#secondAt), by: this.lastCallback };
    this.now = at;
    return this.take(decidedAt <= queuedAt ? this.#agenda.take() : (this.queue.pop() as Item<M, D>));
  }

  #reset(schedule: WorldSchedule<D>, scripted: readonly boolean[]): void {
    this.awaitsPromises = false;
    this.returned = false;
    this.crash = null;
    this.calls = null;
    this.schedule = schedule;
    this.queue.clear();
    this.wire.reset(schedule);
    this.guard.reset();
    this.now = 0;
    this.events = 0;
    this.#secondAt = 0;
    this.#eventsBefore = 0;
    this.flights = 0;
    this.stepIndex = -1;
    this.slots.length = 0;
    for (let index = 0; index < schedule.ids.length; index++)
      this.slots.push(this.#places.settle(index, scripted[index] === true));
    this.#agenda.reset(schedule, scripted);
  }
}

const floodMessage = (withinMs: number): string =>
  `More than 60,000 events within ${Math.round(withinMs)} virtual ms: your code sends messages or sets timers too often.`;
