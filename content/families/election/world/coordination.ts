/** What an election needs to know about a coordination service. Each variant's world defines one. */
import type { Process } from '#grader/sim/service/process.ts';
import type { ServiceOf, Types } from '#grader/sim/service/service.ts';
import type { World } from '#grader/sim/service/world.ts';
import type { Intrusion, Schedule } from './schedule.ts';

type Action = { kind: 'lead'; token: number } | { kind: 'follow' } | { kind: 'stopped' };

/** The work that a leader leads reaches the fenced resource, which refuses a token below the greatest it has seen. */
export interface Write {
  kind: 'write';
  client: number;
  token: number;
  refused: boolean;
  greatest: number;
}

/** The time by which a node should have done something. Only a broken rule adds one, after all other events. */
interface Deadline {
  kind: 'deadline';
  client: number;
}

/** A variant extends this with its service's four types. */
export interface ElectionTypes extends Types {
  action: Action;
  aside: Write | Deadline;
}

/** A lease or a session. */
export interface Hold {
  id: string;
  /** The client that made it, or `outsider`. */
  owner: number;
  /** When the service last heard of it. It lasts for at least `ms` from then. */
  renewedAt: number;
  ms: number;
}

/** A key or a znode. */
export interface Claim {
  name: string;
  /** The client that wrote it last, or `outsider`. ZooKeeper's election node is always an outsider's. */
  maker: number;
  /** The id of the hold with which it ends. */
  hold: string | null;
  /** Changes with every write to it, and if it is made again. */
  revision: number;
  /** Whether it lies where a candidate's claims belong. */
  inElection: boolean;
}

export interface Holdings {
  holds: readonly Hold[];
  claims: readonly Claim[];
}

/** A message in a diagram. */
export interface Phrase {
  /** On a phone, in about ten characters: "put". */
  brief: string;
  /** In at most 24 characters: "put jobs/A1". */
  label: string;
  /** In a list, if there is more to say: "put jobs/A1 with lease A1". */
  text?: string;
  /** For an answer that says no. */
  refuses?: boolean;
}

/** Short names, because ids have up to 19 digits. */
export interface Short {
  /** "A1" for node A's first lease or session. */
  hold(id: string): string;
  /** A key or a path, with any hold's id in it replaced. */
  claim(name: string): string;
}

export interface Phrases<T extends ElectionTypes> {
  call(call: T['call'], short: Short): Phrase;
  answer(answer: T['answer'], call: T['call'], short: Short): Phrase;
  notice(notice: T['notice'], short: Short): Phrase;
}

/** For sentences: "etcd", "lease" and "key". */
export interface Words {
  service: string;
  hold: string;
  claim: string;
  /** The call by which a program renews a hold, unless its client library does that. */
  renewal?: string;
}

export interface Coordination<T extends ElectionTypes> {
  words: Words;
  phrases: Phrases<T>;
  service: ServiceOf<T>;
  /** The same service for an election with another name. */
  named(name: string): Coordination<T>;
  /** Revisions and counters start anywhere, by the schedule's seed. Neighbours have their own entries. */
  initial(schedule: Schedule): T['state'];
  /** The members of `Environment` that only this variant has. */
  equip(world: World<T>, process: Process<T>, schedule: Schedule): object;
  /** The neighbours' calls. None, if the service has no such thing. */
  intrusion(intrusion: Intrusion): readonly T['call'][];
  holdings(state: T['state']): Holdings;
  /** For how long from its sending a client relies on an answered call of this name. 0 if it proves nothing. */
  proofMs(call: string, holdMs: number): number;
  /**
   * The hold that an answer proves alive, and for how long, counted from when its call was sent. Without this, the client
   * library renews holds unseen, so a leader is safe for as long as the service must keep its hold.
   */
  provenBy?(answer: T['answer']): { hold: string; ms: number } | undefined;
}
