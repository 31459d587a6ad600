/** Timers for an environment that can only sleep. */
import type { JudgePromise } from '#contract/judge/judge-session.ts';

export interface Sleeper {
  now(): number;
  sleep(milliseconds: number): JudgePromise<void>;
}

export interface Timer {
  /** In hundredths of a millisecond, which is coarser than the clock's rounding. */
  due: number;
  /** Null once it is cleared. */
  fire: (() => void) | null;
}

/**
 * A sleep cannot be cancelled, so a timer that is set again for the same time takes its old sleep. Go's timers share one,
 * which goes back to a context's deadline after every tick of a poll. A new sleep each time would count as a call.
 */
export function timersOf(environment: Sleeper) {
  const cleared = new Map<number, Timer>();
  return {
    set(milliseconds: number, fire: () => void): Timer {
      const due = Math.round((environment.now() + milliseconds) * 100);
      const known = cleared.get(due);
      if (cleared.delete(due)) return Object.assign(known!, { fire });
      const timer: Timer = { due, fire };
      environment.sleep(milliseconds).then(() => (timer.fire ? timer.fire() : void cleared.delete(due)));
      return timer;
    },
    clear(timer: Timer): void {
      timer.fire = null;
      cleared.set(timer.due, timer);
    },
  };
}
