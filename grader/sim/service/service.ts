/**
 * A service that clients call over a network: a store, a lock service, a card processor. It is pure, so a history can
 * keep every state that it was in, and a test can replay a real server's answers against it without any world.
 */

export interface Service<State, Call, Answer, Notice> {
  /** Never changes `state`, and returns the same object if the call changed nothing. */
  apply(state: State, call: Call, origin: Origin): ServiceStep<State, Notice> & { answer: Answer };
  /** When `expire` next has work. Infinity if it has none. */
  expiresAt(state: State): number;
  /** Ends what has run out by `now`, so that `expiresAt` is then later than `now`. */
  expire(state: State, now: number): ServiceStep<State, Notice>;
  /** Forgets the watches of a line that is gone. */
  hangUp(state: State, line: number): State;
}

/** Where and when a call arrives. */
export interface Origin {
  /** Virtual milliseconds. */
  now: number;
  /** The client's index, which a restart keeps, or `outsider`. */
  client: number;
  /** The connection that carried it. Notices are addressed to it. */
  line: number;
  /** In [0, 1), for ids, and for how late something expires. */
  draw: number;
}

export interface ServiceStep<State, Notice> {
  state: State;
  /** They leave in this order, and before the answer. */
  notices?: readonly { line: number; notice: Notice }[];
}

/** Somebody else who uses the same service. */
export const outsider = -1;

/** A service's types in one bundle, with those that a kata adds to its histories. */
export interface Types {
  state: unknown;
  call: unknown;
  answer: unknown;
  notice: unknown;
  /** What a client does that only its kata knows, such as taking the lead. */
  action: { kind: string };
  /** What happens beside the clients and the service. */
  aside: { kind: string };
}

export type ServiceOf<T extends Types> = Service<T['state'], T['call'], T['answer'], T['notice']>;
