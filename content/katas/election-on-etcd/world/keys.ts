/** etcd's keys: comparisons, and the operations of a transaction. */
import type { Compare, KeyValue, Operation, OperationResponse, WatchEvent } from '../api.d.ts';
import { type Entry, noLease, type Range, type Store } from './calls.ts';

export const covers = ({ key, prefix }: Range, other: string): boolean =>
  prefix ? other.startsWith(key) : other === key;

export function kvsIn(entries: readonly Entry[], range: Range): KeyValue[] {
  const kvs: KeyValue[] = [];
  for (const { kv } of entries) if (covers(range, kv.key)) kvs.push(kv);
  return kvs;
}

/** How etcd describes a key that is not there. */
const absent = (key: string, modRevision = 0): KeyValue => ({
  key,
  value: '',
  createRevision: 0,
  modRevision,
  version: 0,
  lease: noLease,
});

export const deletion = (key: string, revision: number): WatchEvent => ({ type: 'DELETE', kv: absent(key, revision) });

export function holds({ entries }: Store, { key, target, result, value }: Compare): boolean {
  const kv = entries.find((entry) => entry.kv.key === key)?.kv;
  // A missing key has no value that could be equal, or differ.
  if (!kv && target === 'value') return false;
  const actual = (kv ?? absent(key))[target];
  if (result === '=' || result === '!=') return (actual === value) === (result === '=');
  return result === '<' ? Number(actual) < Number(value) : Number(actual) > Number(value);
}

/** A key that the operations put, and also put again or delete. etcd refuses that, even in the branch not taken. */
export function writtenTwice(operations: readonly Operation[] = []): string | undefined {
  return operations.find(
    ({ type, key }, index) =>
      type === 'put' && operations.some((other, at) => at !== index && other.type !== 'get' && other.key === key),
  )?.key;
}

export interface Outcome {
  entries: readonly Entry[];
  /** They all belong to the store's next revision. */
  events: WatchEvent[];
  responses: OperationResponse[];
}

/** Each operation sees those before it. The leases that they name must exist. */
export function carryOut(store: Store, operations: readonly Operation[], maker: number): Outcome {
  const revision = store.revision + 1;
  const events: WatchEvent[] = [];
  let { entries } = store;
  const responses = operations.map((operation): OperationResponse => {
    if (operation.type === 'get') return { type: 'get', kvs: kvsIn(entries, operation) };
    const { key } = operation;
    const next = entries.findIndex(({ kv }) => kv.key >= key);
    const index = next < 0 ? entries.length : next;
    const old = entries[index]?.kv.key === key ? entries[index].kv : undefined;
    if (operation.type === 'delete') {
      if (!old) return { type: 'delete', deleted: 0 };
      entries = entries.toSpliced(index, 1);
      events.push(deletion(key, revision));
      return { type: 'delete', deleted: 1 };
    }
    const kv: KeyValue = {
      key,
      value: operation.value,
      createRevision: old?.createRevision ?? revision,
      modRevision: revision,
      version: (old?.version ?? 0) + 1,
      lease: operation.lease ?? noLease,
    };
    entries = entries.toSpliced(index, old ? 1 : 0, { kv, maker });
    events.push({ type: 'PUT', kv });
    return { type: 'put' };
  });
  return { entries, events, responses };
}
