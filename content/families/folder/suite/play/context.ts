/** What the parts of one execution share. */
import type { Description } from '#contract/folder/description.ts';
import type { FaultName } from '#contract/folder/stages.ts';
import type { Origins } from '#contract/judge/judge-session.ts';
import type { Flight, NodeStep } from '#grader/sim/world/schedule.ts';
import type { World } from '#grader/sim/world/world.ts';
import type { Author } from '../author/author.ts';
import type { Signatures } from '../author/signatures.ts';
import type { Carried } from './carried.ts';
import type { Clipped } from './clipped.ts';
import type { Sender } from './json.ts';
import type { Cluster, Fate } from './script.ts';

export interface Kata {
  description: Description;
  signatures: Signatures;
  author: Author;
}

/** One event. Messages and saved states are any JSON, and the judge sees no fields. */
export interface Turn extends Omit<NodeStep<Carried, Carried>, 'call'> {
  /** Its index in the trace. */
  event: number;
  /** What it left on its node's disk. Undefined if that has not changed. */
  saved: Carried | Clipped | undefined;
  /** Empty unless the execution is observed. */
  printed: string;
}

/** A call whose effect outlasts a crash. Replies and outputs are reports. */
export type Action = 'send' | 'save' | 'report';

/** A message, and what became of it. */
export interface Letter {
  readonly flight: Flight<Carried, Carried>;
  readonly name: number;
  readonly sentAt: number;
  /** The index of the event that sent it. */
  readonly event: number;
  /** Its place among the events that are due when it is. */
  readonly order: number;
  /** It is `slow` until its event has ended. `cut`: its link was cut, so it needed no fate. */
  fate: Fate | 'cut';
  /** When it and its copies arrive, as far as that is decided. */
  arrivals: readonly number[];
  /** How many copies a running node has received. */
  received: number;
  /** Replaces the flight's message once that can no longer arrive: see `Records`. */
  clipped: Clipped | undefined;
}

/** The time and the kinds of an execution's faults. Deadlines count from real faults, not from planned ones. */
export class FaultLog {
  readonly kinds = new Set<FaultName>();
  endedAt = 0;
  /** The same without duplicates, which delay nothing. */
  hinderedUntil = 0;

  note(kind: FaultName, until: number): void {
    this.kinds.add(kind);
    if (until > this.endedAt) this.endedAt = until;
    if (until > this.hinderedUntil && kind !== 'duplicates') this.hinderedUntil = until;
  }
}

export interface Context {
  readonly kata: Kata;
  readonly cluster: Cluster;
  readonly world: World<Carried, Carried>;
  readonly faults: FaultLog;
  readonly origins: Origins | null;
  readonly sender: Sender;
}
