/** Carries out one event: calls the node's handler or inflicts the fault, and shows the step to the observer. */
import type { WorldFault } from './faults.ts';
import { NodeHost, nothing } from './node-host.ts';
import type { Call, Ending, Flight, Instance, NodeStep } from './schedule.ts';
import { crashed, endTimer, type Item, type Slot, type Timer } from './slot.ts';

const stopped: Ending = { kind: 'stopped' };

export abstract class StepRunner<M, D> extends NodeHost<M, D> {
  /** The timer that fired last, and its callback, which is blamed for a flood. */
  lastTimer: Timer | null = null;
  protected lastCallback: (() => unknown) | undefined;

  /** Whether to wait for a handler's promises before the observer inspects its node. */
  protected awaitsPromises = false;
  /** A handler has returned, and the observer has not yet inspected its node. */
  protected returned = false;
  /** The calls that the last moment has yet to make. */
  protected calls: Iterator<Call> | null = null;

  /** Returns null if the execution continues. */
  protected take(item: Item<M, D>): Ending | null {
    switch (item.what) {
      case 'deliver':
        return this.#deliver(item);
      case 'timer':
        return this.#fire(item);
      case 'start':
        return this.#start(this.slots[item.index] as Slot<M, D>, 'start');
      case 'moment':
        this.calls = this.observer.moment?.(item.index) ?? null;
        return null;
      case 'call':
        return this.makeCall(item);
      case 'fault':
        return this.#inflict(item.fault as WorldFault);
    }
  }

  /** A timer is about to call the program. */
  protected firing(callback: () => unknown): void {
    this.realm.inspector?.runs(callback);
  }

  #deliver(flight: Flight<M, D>): Ending | null {
    const slot = this.slots[flight.to] as Slot<M, D>;
    if (slot.scripted) {
      this.observer.scripted?.(flight);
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

  protected makeCall(call: Call): Ending | null {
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
    const { guard } = this;
    const { callback } = timer;
    endTimer(timer);
    this.#begin(slot, 'timer', null);
    timer.firedIn = this.stepIndex;
    try {
      this.lastTimer = timer;
      this.lastCallback = callback;
      this.firing(callback);
      guard.returned(callback(), 'A timer callback', this, 'lastCallback');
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
      slot.instance = this.observer.create(slot.index, slot.environment);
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
        this.wire.cut(fault.node, fault.to, fault.kind === 'cut');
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
        for (const item of slot.backlog) this.queue.push(this.now, item);
        slot.backlog.length = 0;
        return this.#note(slot, 'resume');
      }
    }
  }

  #begin(slot: Slot<M, D>, kind: NodeStep<M, D>['kind'], received: Flight<M, D> | null): void {
    const { step } = this;
    this.stepIndex++;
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
    return this.observer.afterStep(this.step) ? null : stopped;
  }

  /** Called when a handler has returned. */
  #finish(): Ending | null {
    if (!this.awaitsPromises) return this.settle();
    this.returned = true;
    return null;
  }

  /** Called once the handler and its promises have finished. */
  protected settle(): Ending | null {
    this.#end();
    const misuse = this.guard.verdict();
    if (misuse !== null) return { kind: 'misused', ...misuse };
    if (this.crash !== null) return this.#crashWithin(this.crash.disk);
    return this.observer.afterStep(this.step) ? null : stopped;
  }

  /** Ends a step in which the node crashed, with what was on its disk by then. */
  #crashWithin(disk: D | null): Ending | null {
    const { node } = this.step;
    this.crash = null;
    (this.slots[node] as Slot<M, D>).disk = disk;
    return this.observer.afterStep(this.step) ? this.#inflict({ kind: 'crash', at: this.now, node }) : stopped;
  }

  /** Called when a handler has thrown, either its own error or the guard's refusal. */
  #threw(thrown: unknown): Ending | null {
    if (this.guard.misuse !== null) return this.settle();
    this.#end();
    return { kind: 'threw', thrown };
  }
}
