/**
 * The world of a cluster's nodes: one virtual clock, a network that loses, delays, duplicates and reorders, and nodes
 * that crash, restart with only their disk, pause and resume. It is deterministic: one schedule gives one execution,
 * byte for byte.
 *
 * The nodes are the submission's. Their calls only append to `step`, and nothing is checked until the handler has
 * returned.
 *
 * It is one class for speed: handling steps in an object of their own makes Raft's verdicts about 5 % slower.
 */
import type { ProgramRealm } from '#contract/judge/judge-session.ts';
import type { Inspector } from '../inspector.ts';
import type { Census } from './census.ts';
import { Agenda } from './agenda.ts';
import type { Host } from './environment.ts';
import { EventQueue } from './event-queue.ts';
import type { WorldFault } from './faults.ts';
import { Guard } from './guard.ts';
import { Places } from './places.ts';
import type { Call, Ending, Fate, Flight, Instance, Observer, Protocol, NodeStep, WorldSchedule } from './schedule.ts';
import { crashed, type Item, type Slot, type Timer } from './slot.ts';
import { Wire } from './wire.ts';

/**
 * More events than this within one virtual second is a flood: a timer of 0 ms that arms itself again. The limit is a
 * rate, so that a long schedule does not fail a node that passes the short ones. A kata's prompt must state it.
 */
const eventsPerSecondMax = 60_000;

/** Executes schedules one at a time and reuses its buffers, so read `fates()` before the next one. */
export class World<M, D> implements Host<M, D> {
  /** The virtual clock, in milliseconds. */
  now = 0;
  /** Events that have taken place in this schedule. */
  events = 0;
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
  /** The timer that fired last. Its callback is blamed for a flood. */
  lastTimer: Timer | null = null;

  readonly #observer: Observer<M, D>;
  readonly #agenda = new Agenda();
  readonly #queue = new EventQueue<Item<M, D>>();
  readonly #wire = new Wire();
  #places = new Places(this);
  #flights = 0;
  /** The index of `step` in this schedule. */
  #stepIndex = -1;
  /** When the second that is being counted began, and how many events had taken place by then. */
  #secondAt = 0;
  #eventsBefore = 0;
  /** The messages that the running handler has sent. This is `step.sent` once it has sent one. */
  #outbox: Flight<M, D>[] = [];
  /** Whether to wait for a handler's promises before the observer inspects its node. */
  #awaitsPromises = false;
  /** A handler has returned, and the observer has not yet inspected its node. */
  #returned = false;
  /** Set if the node has crashed in the running handler: its disk at that moment. */
  #cutShort: { disk: D | null } | null = null;
  /** The calls that the last moment has yet to make. */
  #calls: Iterator<Call> | null = null;

  constructor(protocol: Protocol<M, D>, observer: Observer<M, D>) {
    this.protocol = protocol;
    this.#observer = observer;
  }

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
    this.#awaitsPromises = true;
    for (;;) {
      let ending = this.#next();
      if (this.#returned) {
        yield;
        this.#returned = false;
        ending = this.#settle();
      }
      if (ending !== null) return ending;
    }
  }

  /** Schedules a fault during an execution, in response to the event that the observer is watching. */
  inject(fault: WorldFault): void {
    this.#queue.push(fault.at, { what: 'fault', at: fault.at, index: 0, fault });
  }

  /** Puts a scripted node's message on the network, to arrive after exactly that delay. */
  sendScripted(from: number, to: number, message: M, delayMs: number): void {
    this.#queue.push(this.now + delayMs, { what: 'deliver', id: this.#flights++, from, to, message, disk: null });
  }

  /** Schedules another moment. The observer receives `index` plus the number of the schedule's own moments. */
  moment(at: number, index: number): void {
    this.#queue.push(at, { what: 'moment', at, index: this.schedule.moments.length + index, fault: null });
  }

  /** Like `moment`, but it comes before the messages and timers of its time, however late it was planned. */
  plan(at: number, index: number): void {
    this.#agenda.add({ what: 'moment', at, index, fault: null });
  }

  /** Lets a message that a referee carries, or a copy of it, arrive at this time. */
  arrive(flight: Flight<M, D>, at: number): void {
    this.#queue.push(at, flight);
  }

  /** Crashes the running node here: its handler's later messages and saves are lost, and a crash is the next step. */
  cutShort(): void {
    this.realm.inspector?.cutShort();
    this.#cutShort ??= { disk: (this.slots[this.step.node] as Slot<M, D>).disk };
  }

  /** How many messages, timers and added events are waiting for their time. */
  get pending(): number {
    return this.#queue.size;
  }

  isCut(from: number, to: number): boolean {
    return this.#wire.isCut(from, to);
  }

  /**
   * Makes the network reliable, even if the schedule lists further fates: for another program, those may fall into the
   * calm. Returns the time by which all that is pending has happened.
   */
  calmDown(): number {
    this.#wire.calmDown();
    return Math.max(this.now, this.#queue.lastAt());
  }

  /** The fate of every message sent so far, as a list that replays them. */
  fates(): Fate[] {
    return this.#wire.fates();
  }

  /** Sends a node's message. Only its environment may call this. */
  send(slot: Slot<M, D>, to: number, message: M): void {
    if (this.#cutShort !== null) return;
    this.realm.census?.call('send');
    const { index, disk } = slot;
    const flight: Flight<M, D> = { what: 'deliver', id: this.#flights++, from: index, to, message, disk };
    if (this.step.sent === nothing) this.step.sent = this.#outbox = [flight];
    else this.#outbox.push(flight);
    if (this.protocol.referee) return this.protocol.referee.carry(flight);
    const wire = this.#wire;
    wire.decide(index, to, this.now);
    if (wire.delayMs !== -1) this.#queue.push(this.now + wire.delayMs, flight);
    if (wire.secondMs !== -1) this.#queue.push(this.now + wire.secondMs, flight);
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
      setIn: this.#stepIndex,
      firedIn: -1,
      clearedIn: -1,
      live: true,
    };
    this.#queue.push(this.now + milliseconds, timer);
    return slot.timers.push(timer);
  }

  /** Cancels a live timer. Only its node's environment may call this. */
  clearTimer(timer: Timer): void {
    timer.live = false;
    timer.clearedIn = this.#stepIndex;
  }

  /** Writes a node's state to its disk. Only its environment may call this. */
  save(slot: Slot<M, D>, state: D): void {
    if (this.#cutShort === null && this.#observer.crashesBeforeSaving?.(slot.index, state) === true) this.cutShort();
    // A handler cannot be stopped halfway, so it must still read what it writes. `#crashWithin` takes that back.
    slot.disk = state;
  }

  /** Runs an event out of turn, once the observer has stopped `executing`. */
  protected *taking(item: Item<M, D>): Generator<void, Ending | null> {
    const ending = this.#take(item);
    if (!this.#returned) return ending;
    yield;
    this.#returned = false;
    return this.#settle();
  }

  /** A timer is about to call the program. */
  protected firing(callback: () => unknown): void {
    this.realm.inspector?.runs(callback);
  }

  /** Removes and returns everything in the queue. */
  protected drain(): Item<M, D>[] {
    const items: Item<M, D>[] = [];
    while (this.#queue.nextAt() !== Infinity) items.push(this.#queue.pop() as Item<M, D>);
    return items;
  }

  /** Runs the next event. Returns null if the execution continues. */
  #next(): Ending | null {
    if (this.#calls !== null) {
      const call = this.#calls.next();
      if (call.done !== true) return this.#call(call.value);
      this.#calls = null;
    }
    // On a tie, the schedule's own events come first, because they were decided before everything in the queue.
    const decidedAt = this.#agenda.nextAt();
    const queuedAt = this.#queue.nextAt();
    const at = Math.min(decidedAt, queuedAt);
    if (at > this.schedule.endAt || at === Infinity) return { kind: 'ended' };
    if (at - this.#secondAt >= 1_000) {
      this.#secondAt = at;
      this.#eventsBefore = this.events;
    }
    if (++this.events - this.#eventsBefore > eventsPerSecondMax)
      return { kind: 'misused', message: floodMessage(at - this.#secondAt), by: this.lastTimer?.callback };
    this.now = at;
    return this.#take(decidedAt <= queuedAt ? this.#agenda.take() : (this.#queue.pop() as Item<M, D>));
  }

  #reset(schedule: WorldSchedule<D>, scripted: readonly boolean[]): void {
    this.#awaitsPromises = false;
    this.#returned = false;
    this.#cutShort = null;
    this.#calls = null;
    this.schedule = schedule;
    this.#queue.clear();
    this.#wire.reset(schedule);
    this.guard.reset();
    this.now = 0;
    this.events = 0;
    this.#secondAt = 0;
    this.#eventsBefore = 0;
    this.#flights = 0;
    this.#stepIndex = -1;
    this.slots.length = 0;
    for (let index = 0; index < schedule.ids.length; index++)
      this.slots.push(this.#places.settle(index, scripted[index] === true));
    this.#agenda.reset(schedule, scripted);
  }

  #take(item: Item<M, D>): Ending | null {
    switch (item.what) {
      case 'deliver':
        return this.#deliver(item);
      case 'timer':
        return this.#fire(item);
      case 'start':
        return this.#start(this.slots[item.index] as Slot<M, D>, 'start');
      case 'moment':
        this.#calls = this.#observer.moment?.(item.index) ?? null;
        return null;
      case 'call':
        return this.#call(item);
      case 'fault':
        return this.#inflict(item.fault as WorldFault);
    }
  }

  #deliver(flight: Flight<M, D>): Ending | null {
    const slot = this.slots[flight.to] as Slot<M, D>;
    if (slot.scripted) {
      this.#observer.scripted?.(flight);
      return null;
    }
    if (!slot.up) return null;
    if (slot.paused) {
      slot.backlog.push(flight);
      return null;
    }
    const { guard } = this;
    const from = (this.slots[flight.from] as Slot<M, D>).id;
    const message = this.realm.handOver(this.protocol.copyMessage(flight.message));
    this.#begin(slot, 'receive', flight);
    try {
      const instance = slot.instance as Instance<M>;
      guard.returned(instance.receive(from, message), 'receive()', instance, 'receive');
    } catch (thrown) {
      return this.#threw(thrown);
    }
    return this.#finish();
  }

  #call(call: Call): Ending | null {
    const { node, method, given } = call;
    const slot = this.slots[node] as Slot<M, D>;
    const instance = slot.instance as unknown as Record<string, (...given: unknown[]) => unknown>;
    this.#begin(slot, 'local', null);
    this.step.call = call;
    try {
      this.guard.returned(instance[method]!(...given), `${method}()`, instance, method);
    } catch (thrown) {
      return this.#threw(thrown);
    }
    return this.#finish();
  }

  #fire(timer: Timer): Ending | null {
    const slot = this.slots[timer.node] as Slot<M, D>;
    if (!timer.live || slot.life !== timer.life) return null;
    if (slot.paused) {
      slot.backlog.push(timer);
      return null;
    }
    timer.live = false;
    const { guard } = this;
    const { callback } = timer;
    this.#begin(slot, 'timer', null);
    timer.firedIn = this.#stepIndex;
    try {
      this.lastTimer = timer;
      this.firing(callback);
      guard.returned(callback(), 'A timer callback', timer, 'callback');
    } catch (thrown) {
      return this.#threw(thrown);
    }
    return this.#finish();
  }

  #start(slot: Slot<M, D>, kind: 'start' | 'restart'): Ending | null {
    slot.up = true;
    slot.paused = false;
    slot.startedAt = this.now;
    slot.timers = [];
    this.#begin(slot, kind, null);
    try {
      slot.instance = this.#observer.create(slot.index, slot.environment);
      const { passive, referee } = this.protocol;
      if (!passive && !referee) this.guard.returned(slot.instance.start(), 'start()', slot.instance, 'start');
    } catch (thrown) {
      return this.#threw(thrown);
    }
    return this.#finish();
  }

  /** What each kind of fault does. The compiler demands a case for every kind in the contract's table. */
  #inflict(fault: WorldFault): Ending | null {
    const slot = this.slots[fault.node] as Slot<M, D>;
    switch (fault.kind) {
      case 'cut':
      case 'heal':
        this.#wire.cut(fault.node, fault.to, fault.kind === 'cut');
        return null;
      case 'crash':
        if (!slot.up || slot.scripted) return null;
        crashed(slot);
        return this.#note(slot, 'crash');
      case 'restart':
        return slot.up || slot.scripted ? null : this.#start(slot, 'restart');
      case 'pause':
        if (!slot.up || slot.paused || slot.scripted) return null;
        slot.paused = true;
        return this.#note(slot, 'pause');
      case 'resume': {
        if (!slot.up || !slot.paused) return null;
        slot.paused = false;
        for (const item of slot.backlog) this.#queue.push(this.now, item);
        slot.backlog.length = 0;
        return this.#note(slot, 'resume');
      }
    }
  }

  #begin(slot: Slot<M, D>, kind: NodeStep<M, D>['kind'], received: Flight<M, D> | null): void {
    const { step } = this;
    this.#stepIndex++;
    step.at = this.now;
    step.node = slot.index;
    step.kind = kind;
    step.received = received;
    step.call = null;
    step.sent = nothing;
    step.glimpse = this.realm.inspector?.begin(slot.index, this.now);
    this.guard.active = slot.index;
  }

  /** The node's code has stopped running, or never ran in this step. */
  #end(): void {
    this.guard.active = -1;
    if (this.step.glimpse === undefined) return;
    const { instance, environment } = this.slots[this.step.node] as Slot<M, D>;
    this.realm.inspector?.end(instance, environment);
  }

  /** Reports a step in which none of the node's code runs. */
  #note(slot: Slot<M, D>, kind: NodeStep<M, D>['kind']): Ending | null {
    this.#begin(slot, kind, null);
    this.#end();
    return this.#observer.afterStep(this.step) ? null : stopped;
  }

  /** Called when a handler has returned. */
  #finish(): Ending | null {
    if (!this.#awaitsPromises) return this.#settle();
    this.#returned = true;
    return null;
  }

  /** Called once the handler and its promises have finished. */
  #settle(): Ending | null {
    this.#end();
    const misuse = this.guard.verdict();
    if (misuse !== null) return { kind: 'misused', ...misuse };
    if (this.#cutShort !== null) return this.#crashWithin(this.#cutShort.disk);
    return this.#observer.afterStep(this.step) ? null : stopped;
  }

  /** Ends a step in which the node crashed, with what was on its disk by then. */
  #crashWithin(disk: D | null): Ending | null {
    const { node } = this.step;
    this.#cutShort = null;
    (this.slots[node] as Slot<M, D>).disk = disk;
    return this.#observer.afterStep(this.step) ? this.#inflict({ kind: 'crash', at: this.now, node }) : stopped;
  }

  /** Called when a handler has thrown, either its own error or the guard's refusal. */
  #threw(thrown: unknown): Ending | null {
    if (this.guard.misuse !== null) return this.#settle();
    this.#end();
    return { kind: 'threw', thrown };
  }
}

/**
 * An empty array that has held an object. V8 types a plain `[]` as integers, and every loop over `sent` would then see
 * two kinds.
 */
const nothing: readonly never[] = [{} as never].slice(1);
const stopped: Ending = { kind: 'stopped' };

const floodMessage = (withinMs: number): string =>
  `More than 60,000 events within ${Math.round(withinMs)} virtual ms: your code sends messages or sets timers too often.`;
