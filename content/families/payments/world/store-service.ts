/** A store as a service: it keeps one entry per key, and says how each call settles. */
import type { Service } from '#grader/sim/service/service.ts';
import type { StoredResponse } from './responses.ts';

/** What a call is for. `add` writes only if the key is free. */
export type Verb = 'read' | 'add' | 'write' | 'remove';

export interface Entry {
  key: string;
  /** The value, as the handler wrote it. */
  text: string;
  /** In the world's milliseconds. Infinity if it has no time to live. */
  expiresAt: number;
  /** When the store deletes it, if that is later than `expiresAt`. */
  goneAt?: number;
  /** Only in a `readable` store. `createdAt` counts from the epoch. */
  record?: { status: 'in_progress' | 'completed'; response: StoredResponse | null; createdAt: number };
}

export interface StoreState {
  /** A write replaces an entry with a new object, so comparing identities finds every write. */
  entries: readonly Entry[];
}

export interface StoreCall {
  name: string;
  key: string;
}

/** How a call's promise settles. Values are JSON, so that no handler shares an object with the judge. */
export type Outcome =
  | { kind: 'answered'; json: string | undefined }
  /** `item` comes with the error. */
  | { kind: 'failed'; code: string; item?: string | undefined }
  /** The arguments do not fit the contract. */
  | { kind: 'misused'; words: string };

export interface StoreAnswer {
  outcome: Outcome;
  /** The write's condition did not hold. */
  refused?: boolean;
  /** What a read found, if that was not the current entry. */
  stale?: Entry | null;
  /** How many writes a failover undid. */
  undone?: number;
}

export type StoreService<State, Asked> = Service<State, Asked, StoreAnswer, never>;

export const resolvesTo = (value?: unknown): Outcome => ({ kind: 'answered', json: JSON.stringify(value) });
