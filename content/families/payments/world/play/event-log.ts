/** An execution's events. It skips the steps of long polls, so that a handler that waits cannot fill the trace. */
import type { Happening, Unwritten } from '../history.ts';
import type { Call, Run } from '../runs.ts';

/** A handler's calls are all recorded up to this number. */
export const callsTold = 12;

export const isPoll = ({ verb }: Call): boolean => verb === 'read' || verb === 'sleep';

export class EventLog {
  readonly happenings: Happening[] = [];
  readonly unwritten = new Map<number, Unwritten>();
  skipsPolls = true;
  /** The latest step, if it was skipped. A sleep has no effect. */
  #skipped: { call: Call; effect?: Happening } | null = null;

  get lastIn(): number {
    return this.happenings.length - 1;
  }

  /** Like the next two, it returns the event's index. */
  happen(one: Happening): number {
    this.#skipped = null;
    return this.happenings.push(one) - 1;
  }

  effect(effect: Happening & { kind: 'effect' }, run: Run): number {
    const { call } = effect;
    if (this.#isTold(call, run)) return this.happen(effect);
    this.#skipped = { call, effect };
    return this.#passOver(call, 1, 1);
  }

  settled(call: Call, run: Run, at: number): number {
    if (this.#isTold(call, run)) return this.happen({ kind: 'settled', at, call });
    if (this.#skipped?.call !== call) this.#skipped = { call };
    return this.#passOver(call, 1, 0);
  }

  /** Records the skipped poll that ends a wait after all, so that what the handler does next has its own event. */
  recall(run: Run, at: number): void {
    if (this.#skipped?.call.request !== run.index || this.#skipped.call.settledAt !== at) return;
    const { call, effect } = this.#skipped;
    if (effect) {
      this.#passOver(call, -2, -1);
      call.effectIn = this.happen(effect);
    }
    call.settledIn = run.lastIn = this.happen({ kind: 'settled', at, call });
  }

  #isTold(call: Call, run: Run): boolean {
    return run.calls.length <= callsTold || !isPoll(call) || call.isAnsweredLate || !this.skipsPolls;
  }

  /** Lets the previous event stand for a step. Skipped sleeps are not even counted. */
  #passOver({ name, verb }: Call, events: number, reads: number): number {
    if (verb === 'sleep') return this.lastIn;
    const sofar = this.unwritten.get(this.happenings.length) ?? { events: 0, reads: 0 };
    this.unwritten.set(this.happenings.length, { events: sofar.events + events, reads: sofar.reads + reads, name });
    return this.lastIn;
  }
}
