/** Pure steps on a store's entries, which the three stores share. */
import type { Entry, StoreState } from './store-service.ts';

export function entryOf<E extends Entry>(entries: readonly E[], key: string): E | null {
  for (const entry of entries) if (entry.key === key) return entry;
  return null;
}

/** Puts `after` in the place of `before`. Null stands for no entry. */
export function replaced<E extends Entry>(entries: readonly E[], before: E | null, after: E | null): readonly E[] {
  if (!before) return after ? [...entries, after] : entries;
  return after ? entries.with(entries.indexOf(before), after) : entries.filter((entry) => entry !== before);
}

const goneAtOf = ({ goneAt, expiresAt }: Entry): number => goneAt ?? expiresAt;

/** All of a store's `Service` but `apply`. */
export const expiring = {
  expiresAt({ entries }: StoreState): number {
    let soonest = Infinity;
    for (const entry of entries) soonest = Math.min(soonest, goneAtOf(entry));
    return soonest;
  },
  expire: <State extends StoreState>(state: State, now: number): { state: State } => ({
    state: { ...state, entries: state.entries.filter((entry) => now < goneAtOf(entry)) },
  }),
  hangUp: <State>(state: State): State => state,
};

/** A write that a replica may lack. The list is linked, so that every state can keep it without a copy. */
interface Written<E extends Entry> {
  at: number;
  key: string;
  before: E | null;
  earlier: Written<E> | null;
}

export interface Replicated<E extends Entry> {
  entries: readonly E[];
  latest: Written<E> | null;
}

/** The state after one write. It is the same object if there was nothing to delete. */
export function written<E extends Entry, State extends Replicated<E>>(
  state: State,
  before: E | null,
  after: E | null,
  at: number,
): State {
  const key = (before ?? after)?.key;
  if (key === undefined) return state;
  return {
    ...state,
    entries: replaced(state.entries, before, after),
    latest: { at, key, before, earlier: state.latest },
  };
}

/** A replica that lacks the latest writes, up to `writes` of them and none from before `since`. */
export function replicaOf<E extends Entry>(
  { entries, latest }: Replicated<E>,
  writes: number,
  since: number,
): Replicated<E> & { lacks: number } {
  let lacks = 0;
  for (; latest && lacks < writes && latest.at > since; latest = latest.earlier, lacks++)
    entries = replaced(entries, entryOf(entries, latest.key), latest.before);
  return { entries, latest, lacks };
}
