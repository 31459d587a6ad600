/** etcd's calls and answers as plain data, in the contract's names and shapes, and what the server keeps. */
import type { ElectionTypes, Hold } from '#content/families/election/world/coordination.ts';
import type { Compare, Etcd, KeyValue, LeaseID, Operation, WatchEvent, WatchResponse } from '../api.d.ts';

/** One key, or with `prefix` every key that begins with it. */
export interface Range {
  key: string;
  prefix?: boolean;
}

export interface Transaction {
  compare: readonly Compare[];
  success?: readonly Operation[];
  failure?: readonly Operation[];
}

export type Call =
  | { name: 'leaseGrant'; TTL: number }
  | { name: 'leaseKeepAlive' | 'leaseRevoke'; ID: LeaseID }
  | ({ name: 'get' } & Range)
  | { name: 'put'; key: string; value: string; lease?: LeaseID }
  | { name: 'delete'; key: string }
  | ({ name: 'txn' } & Transaction)
  /** Its responses are notices to the line that carried it. */
  | ({ name: 'watch'; startRevision?: number } & Range)
  /** Not in the contract: an operator drops the history before `revision`, or before the current one. */
  | { name: 'compact'; revision?: number }
  /** Nor is this: many writes to keys that no candidate reads. */
  | { name: 'rush'; writes: number };

/** A call that is refused changes nothing. Only `LEASE_NOT_FOUND` reaches a program. */
interface Refusal {
  error: 'LEASE_NOT_FOUND' | 'DUPLICATE_KEY' | 'COMPACTED' | 'FUTURE_REVISION';
}

type AnswerTo<Name extends Exclude<keyof Etcd, 'watch'>> = Awaited<ReturnType<Etcd[Name]>>;

/** What the contract's promise resolves with. `leaseRevoke`, `watch` and `compact` get the store's revision. */
export type EtcdAnswer = AnswerTo<'leaseGrant' | 'get' | 'put' | 'delete' | 'txn'> | Refusal;

export interface Lease extends Hold {
  /** When the server will notice that it has run out, unless it is renewed first. */
  endsAt: number;
}

export interface Entry {
  kv: KeyValue;
  /** The client that put it last, or `outsider`. */
  maker: number;
}

/** One revision, linked to the one before it, back to the last compaction. */
export interface Change {
  revision: number;
  events: readonly WatchEvent[];
  previous: Change | undefined;
}

interface Watch extends Range {
  line: number;
  /** The first revision that it wants. */
  from: number;
}

export interface Store {
  revision: number;
  /** History begins at this revision. */
  compacted: number;
  latest: Change | undefined;
  /** Sorted by key. */
  entries: readonly Entry[];
  leases: readonly Lease[];
  /** How many leases it has ever granted. */
  granted: number;
  watches: readonly Watch[];
}

export interface EtcdTypes extends ElectionTypes {
  state: Store;
  call: Call;
  answer: EtcdAnswer;
  notice: WatchResponse;
}

export const noLease: LeaseID = '0';
