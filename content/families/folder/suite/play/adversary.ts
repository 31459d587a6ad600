/** The adversary decides an execution's course, through these controls. */
import type { Clients, Entry } from './clients.ts';
import type { Mail } from './mail.ts';
import type { Outages } from './outages.ts';
import type { Action, Letter, Context, Turn } from './context.ts';
import type { Cluster, Decision, DownMs, Fate, Links } from './script.ts';
import type { Timers } from './timers.ts';

/** An execution, as its adversary sees it. */
export interface Controls extends Context {
  readonly mail: Mail;
  readonly clients: Clients;
  readonly outages: Outages;
  readonly timers: Timers;
  readonly settling: { readonly floodedAt: number | undefined };
  /** The program's longest time-out so far, within `settleMs`. A fault that should outlast one goes by this. */
  readonly timeoutMs: number;
  /** Runs the task at this time, but no sooner than the next whole millisecond, so that a script can repeat it. */
  at(time: number, task: () => void): void;
  /**
   * Carries a decision out, and returns whether it fitted. Only a task may call this, and a request must be the last
   * thing that it decides. `letter` is the message that the decision names.
   */
  decide(decision: Decision, letter?: Letter): boolean;
  /** Decides on a cut whose length is still open. Only a task may call this, or the function that it returns. */
  cutUntilHealed(links: Links): () => void;
  /** There will be no more requests or faults, so the time to settle runs. */
  finish(): void;
  /** Ends the execution without that time, so only the `always` rules apply. */
  abandon(): void;
}

/** Decides one execution: by chance, or by a script. */
export interface Adversary {
  readonly cluster: Cluster;
  /** See `Script`. */
  readonly endAt: number | null;
  /** Whether to play out the time to settle, even once all rules hold. */
  readonly isPatient: boolean;
  begin(controls: Controls): void;
  /** It is asked once `after` has seen the message's event. Neither this nor `trap` is asked in the calm. */
  fateOf(letter: Letter): Fate;
  /** Whether to crash the running node before this call. `done` are the calls that its event has made. */
  trap?(event: number, done: readonly Action[], next: Action): DownMs | undefined;
  /**
   * Whether it might yet repeat this message, before the calm. After one no, the judge may forget the message's body.
   * Without this method it repeats none.
   */
  mayRepeat?(letter: Letter): boolean;
  /** Sees each event, with what clients saw of it. */
  after?(turn: Turn, seen: readonly Entry[]): void;
}
