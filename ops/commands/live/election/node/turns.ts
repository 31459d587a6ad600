/**
 * Everything that reaches a solution goes through one queue: answers, events and timers. Each gets a turn of its own,
 * after the promises of the turn before it have settled, as in the judge's world.
 */

type Turn = () => void;

export interface Turns {
  post(turn: Turn): void;
  /**
   * `urgent` is asked before each turn, and the turn that it returns goes first. Returns a function that undoes this.
   */
  putFirst(urgent: () => Turn | undefined): () => void;
  /** Never calls back early, which Node's own timers may. */
  setTimer(milliseconds: number, callback: Turn): number;
  clearTimer(timer: number): void;
  /** Posts every timer that is due, earliest first. */
  postDueTimers(): void;
}

/** Milliseconds on a clock that all processes of this machine share, and that goes on during a pause. */
export const clockMs = (): number => Number(process.hrtime.bigint() / 1_000n) / 1_000;

/** Node takes a longer delay for 1 ms. */
const delayMsMax = 2 ** 31 - 1;

export function createTurns(onThrow: (error: unknown) => void): Turns {
  const queue: Turn[] = [];
  const urgents = new Set<() => Turn | undefined>();
  const timers = new Map<number, { dueAt: number; turn?: Turn; alarm?: NodeJS.Timeout }>();
  let lastTimer = 0;
  let busy = false;

  function next(): Turn | undefined {
    for (const urgent of urgents) {
      const turn = urgent();
      if (turn) return turn;
    }
    return queue.shift();
  }

  function play(): void {
    const turn = next();
    busy = turn !== undefined;
    if (!turn) return;
    setImmediate(play);
    try {
      turn();
    } catch (error) {
      onThrow(error);
    }
  }

  function post(turn: Turn): void {
    queue.push(turn);
    if (!busy) setImmediate(play);
    busy = true;
  }

  function postDueTimers(): void {
    const now = clockMs();
    const due = [...timers.values()].filter(({ dueAt, turn }) => turn && dueAt <= now);
    for (const timer of due.sort((one, other) => one.dueAt - other.dueAt)) {
      post(timer.turn!);
      timer.turn = undefined;
    }
  }

  function arm(id: number): void {
    const timer = timers.get(id);
    if (!timer?.turn) return;
    const ring = (): void => {
      postDueTimers();
      arm(id);
    };
    timer.alarm = setTimeout(ring, Math.min(Math.max(Math.ceil(timer.dueAt - clockMs()), 1), delayMsMax));
  }

  function clearTimer(id: number): boolean {
    clearTimeout(timers.get(id)?.alarm);
    return timers.delete(id);
  }

  return {
    post,
    postDueTimers,
    clearTimer: (id) => void clearTimer(id),
    putFirst(urgent) {
      urgents.add(urgent);
      return () => void urgents.delete(urgent);
    },
    setTimer(milliseconds, callback) {
      const id = ++lastTimer;
      const dueAt = clockMs() + Math.max(milliseconds, 0);
      // An earlier turn may clear a timer that is already in the queue.
      timers.set(id, { dueAt, turn: () => clearTimer(id) && callback() });
      arm(id);
      return id;
    },
  };
}
