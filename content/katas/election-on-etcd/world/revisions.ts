/** etcd's history: each change makes a revision, watches follow the revisions, and a compaction drops old ones. */
import type { ServiceStep } from '#grader/sim/service/service.ts';
import type { WatchEvent, WatchResponse } from '../api.d.ts';
import type { EtcdAnswer, Change, Entry, Range, Store } from './calls.ts';
import { covers } from './keys.ts';

export type Changed = ServiceStep<Store, WatchResponse>;
export type Answered = Changed & { answer: EtcdAnswer };

/** Makes one revision of the events, if there are any, and tells the watches. */
export function commit(store: Store, entries: readonly Entry[], events: readonly WatchEvent[]): Changed {
  if (events.length === 0) return { state: store };
  const revision = store.revision + 1;
  const notices = store.watches.flatMap((watch) => {
    const seen = revision < watch.from ? [] : events.filter(({ kv }) => covers(watch, kv.key));
    return seen.length > 0 ? { line: watch.line, notice: { canceled: false as const, revision, events: seen } } : [];
  });
  return { state: { ...store, revision, entries, latest: { revision, events, previous: store.latest } }, notices };
}

/** Oldest first. */
function changesFrom({ latest }: Store, revision: number): Change[] {
  const changes: Change[] = [];
  for (let change = latest; change && change.revision >= revision; change = change.previous) changes.push(change);
  return changes.reverse();
}

/** What the watch has missed comes in one response. As in etcd, a `startRevision` of 0 means none. */
export function watch(store: Store, request: Range & { startRevision?: number }, line: number): Answered {
  const { revision, compacted } = store;
  const { key, prefix = false } = request;
  const from = request.startRevision || revision + 1;
  const answer = { revision };
  if (from < compacted) {
    const notice = { canceled: true, code: 'COMPACTED', compactRevision: compacted } as const;
    return { state: store, answer, notices: [{ line, notice }] };
  }
  const events = changesFrom(store, from).flatMap((change) =>
    change.events.filter(({ kv }) => covers(request, kv.key)),
  );
  return {
    state: { ...store, watches: [...store.watches, { key, prefix, line, from }] },
    answer,
    notices: events.length > 0 ? [{ line, notice: { canceled: false, revision, events } }] : [],
  };
}

/** Open watches have been told everything, so a compaction does not disturb them. */
export function compact(store: Store, compacted = store.revision): Answered {
  if (compacted <= store.compacted) return { state: store, answer: { error: 'COMPACTED' } };
  if (compacted > store.revision) return { state: store, answer: { error: 'FUTURE_REVISION' } };
  let latest: Change | undefined;
  for (const change of changesFrom(store, compacted)) latest = { ...change, previous: latest };
  return { state: { ...store, compacted, latest }, answer: { revision: store.revision } };
}
