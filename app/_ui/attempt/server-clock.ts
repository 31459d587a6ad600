/**
 * Tracks the server's clock in a page. It asks the server at the start and whenever it may have drifted, and counts
 * elapsed time in between. After a sleep, it uses the time of day until the server answers.
 */
import { betterClock, clockFrom, driftMs, serverNow, sleptAfter, type ServerClock, type Ticks } from './countdown.ts';

export interface ClockPorts {
  /** Asks the server for the time, in ms since 1970. Resolves to null if the server is unreachable. */
  ask(): Promise<number | null>;
  ticks(): Ticks;
}

export interface PageClock {
  /** The server's current time, in ms since 1970. If the machine has slept, it also asks the server again. */
  now(): number;
  /** Asks the server. */
  sync(): Promise<void>;
  /** Calls the listener whenever a server response or a detected sleep sets the clock. */
  subscribe(listener: () => void): () => void;
}

/** How often to ask the server while the clock is unconfirmed. A connection can come back without any event. */
const askAgainMs = 10_000;

/** Starts from the time in the page, which may be a few seconds old, until the server answers. */
export function createPageClock(saidMs: number, ports: ClockPorts): PageClock {
  let seen = ports.ticks();
  let clock: ServerClock = { serverMs: saidMs, monotonicMs: seen.monotonicMs, uncertaintyMs: Infinity };
  /** Since `clock` was set. */
  let sleptMs = 0;
  let suspect = false;
  let askedAt = -Infinity;
  let asking: Promise<void> | null = null;
  const listeners = new Set<() => void>();
  const tell = () => {
    for (const listener of [...listeners]) listener();
  };

  /** Reads the machine's clocks and adds any sleep since the last reading. */
  function look(): Ticks & { drifted: boolean } {
    const ticks = ports.ticks();
    const drift = driftMs(seen, ticks);
    seen = ticks;
    if (drift === 0) return { ...ticks, drifted: false };
    sleptMs = sleptAfter(sleptMs, drift);
    suspect = true;
    // Deferred, because the caller hasn't seen the new time yet.
    queueMicrotask(tell);
    return { ...ticks, drifted: true };
  }

  async function ask(): Promise<void> {
    const asked = look();
    askedAt = asked.monotonicMs;
    const said = await ports.ask().catch(() => null);
    const answered = look();
    // If the machine slept during the request, the response's age is unknown.
    if (driftMs(asked, answered) !== 0) return ask();
    if (said === null) return;
    const better = betterClock(clock, clockFrom(said, asked.monotonicMs, answered.monotonicMs), suspect);
    if (better !== clock) sleptMs = 0;
    clock = better;
    suspect = false;
    tell();
  }
  const sync = () => (asking ??= ask().finally(() => (asking = null)));

  return {
    now() {
      const { monotonicMs, drifted } = look();
      if (drifted || (suspect && monotonicMs - askedAt >= askAgainMs)) void sync();
      return serverNow(clock, monotonicMs) + sleptMs;
    },
    sync() {
      suspect = true;
      return sync();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
