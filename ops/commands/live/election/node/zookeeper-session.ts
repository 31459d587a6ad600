/**
 * A session's states, as the contract promises them. node-zookeeper-client notices a closed socket but never a silent
 * one, hides its pings, and holds calls back until it reconnects. So we ping the server ourselves, and keep our own
 * state. The alternative, the `zookeeper` package, compiles C in an install script.
 */
import type { State } from '#content/katas/election-on-zookeeper/api.d.ts';
import { clockMs, type Turns } from './turns.ts';

/** What a session needs of the library's client. */
export interface Link {
  isUp(): boolean;
  /** Sends a request that changes nothing, and calls back if the server answers it. */
  ping(answered: () => void): void;
  close(): void;
  on(event: 'connected' | 'disconnected' | 'expired', listener: () => void): void;
}

/** Reports the server's answer: an error's code, or a value. */
export type Done<T> = (code: string | undefined, value?: T) => void;

export interface Session {
  hasConnected(): boolean;
  /** Makes a call with `send` if the session is connected, and otherwise rejects. */
  call<T>(send: (done: Done<T>) => void, onAnswer?: () => void): Promise<T>;
  /** Passes on a watch's event, in order with the answers, and only while connected. */
  notify(event: () => void): void;
  close(): Promise<void>;
}

export function openSession(link: Link, timeoutMs: number, turns: Turns, listener: (state: State) => void): Session {
  const silenceMs = (timeoutMs * 2) / 3;
  let state: State | 'CONNECTING' | 'CLOSED' = 'CONNECTING';
  let hasConnected = false;
  /** When we *sent* the latest request that was answered. The answer itself may have waited out a pause. */
  let heardAt = -Infinity;
  let alarm = 0;
  let owesConnected = false;
  const inFlight = new Set<(code: string) => void>();
  const refused = new Set<() => void>();
  const events: (() => void)[] = [];
  const isOver = (): boolean => state === 'EXPIRED' || state === 'CLOSED';

  const stopInterrupting = turns.putFirst(() => {
    const isSilent = clockMs() >= heardAt + silenceMs;
    if (state !== 'CONNECTED') return isSilent || isOver() ? undefined : gain;
    if (isSilent) return () => lose('DISCONNECTED');
    return owesConnected ? announce : events.shift();
  });
  const pinging = setInterval(ping, timeoutMs / 6);

  function ping(): void {
    const sentAt = clockMs();
    if (link.isUp() && !isOver()) link.ping(() => turns.post(() => heard(sentAt)));
  }

  function heard(sentAt: number): void {
    if (isOver()) return;
    heardAt = Math.max(heardAt, sentAt);
    turns.clearTimer(alarm);
    // Any turn will do, because the check for silence goes before it.
    alarm = turns.setTimer(heardAt + silenceMs - clockMs(), () => {});
  }

  /** No older failure may follow CONNECTED, or a solution that then waits for CONNECTED would wait for ever. */
  function gain(): void {
    state = 'CONNECTED';
    hasConnected = true;
    owesConnected = true;
    for (const refuse of refused) refuse();
  }

  function announce(): void {
    owesConnected = false;
    listener('CONNECTED');
  }

  function lose(next: 'DISCONNECTED' | 'EXPIRED'): void {
    const isNews = next === 'EXPIRED' ? !isOver() : state === 'CONNECTED';
    heardAt = -Infinity;
    const failing = [...inFlight];
    inFlight.clear();
    if (isNews) {
      state = next;
      if (next === 'EXPIRED') end();
      listener(next);
    }
    for (const fail of failing) fail(next === 'EXPIRED' ? 'SESSION_EXPIRED' : 'CONNECTION_LOSS');
  }

  function end(): void {
    clearInterval(pinging);
    turns.clearTimer(alarm);
    stopInterrupting();
  }

  // The library can close only a session that it has reached. Until then it keeps trying.
  link.on('connected', () => (state === 'CLOSED' ? link.close() : turns.post(ping)));
  link.on('disconnected', () => turns.post(() => lose('DISCONNECTED')));
  link.on('expired', () => turns.post(() => lose('EXPIRED')));

  const call: Session['call'] = <T>(send: (done: Done<T>) => void, onAnswer?: () => void) =>
    new Promise<T>((resolve, reject) => {
      // Made here, so that its stack has the solution's line.
      const failure = new Error();
      const fail = (code: string): void => reject(Object.assign(failure, { code, message: code }));
      if (state !== 'CONNECTED') {
        const code = isOver() ? 'SESSION_EXPIRED' : 'CONNECTION_LOSS';
        // Not at once, or a loop that retries would keep the library from ever reconnecting.
        const refuse = (): void => void (refused.delete(refuse) && fail(code));
        refused.add(refuse);
        return void turns.setTimer(5, refuse);
      }
      const sentAt = clockMs();
      const settle: Done<T> = (code, value) => {
        // A lost connection fails every call in flight, just after the listener is told.
        if (code === 'CONNECTION_LOSS' || !inFlight.delete(fail)) return;
        if (code !== 'SESSION_EXPIRED') heard(sentAt);
        onAnswer?.();
        if (code === undefined) resolve(value as T);
        else fail(code);
      };
      if (link.isUp()) send((code, value) => turns.post(() => settle(code, value)));
      inFlight.add(fail);
    });

  return {
    call,
    hasConnected: () => hasConnected,
    notify: (event) => turns.post(() => events.push(event)),
    close() {
      const wasOver = isOver();
      // The server confirms by closing the connection.
      const closing = call<void>((done) => link.on('disconnected', () => done(undefined)));
      state = 'CLOSED';
      end();
      if (!wasOver && link.isUp()) link.close();
      return closing;
    },
  };
}
