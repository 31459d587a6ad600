/** What passes between a client and ZooKeeper, and what the server keeps. All of it is plain data. */
import type { ElectionTypes } from '#content/families/election/world/coordination.ts';
import type { CreateMode, Stat, WatchedEvent } from '../api.d.ts';

/** The contract's calls. `watch` says whether a watcher was given. */
export type Operation =
  | { name: 'create'; path: string; data: string; mode: CreateMode }
  | { name: 'exists' | 'getData' | 'getChildren'; path: string; watch: boolean }
  | { name: 'delete'; path: string; version: number }
  | { name: 'close' };

/** A client's watches by path: on znodes that it has seen, on znodes that were missing, and on children. */
export type WatchLists = Record<'data' | 'missing' | 'children', readonly string[]>;

/** What a client library sends of its own accord. `seenZxid` is from the last answer on its previous line. */
export type Routine = { name: 'ping' } | ({ name: 'setWatches'; seenZxid: number } & WatchLists);

/** Not in the contract: many transactions at once, in some of which children of `path` came and went. */
interface Rush {
  name: 'rush';
  path: string;
  writes: number;
}

/** `connect` opens a session if it names none, and otherwise moves that session to the line that carries it. */
export type Call =
  | { name: 'connect'; session: string | null; timeoutMs: number }
  | ((Operation | Routine | Rush) & { session: string });

export type ErrorCode =
  | 'SESSION_EXPIRED'
  | 'NO_NODE'
  | 'NODE_EXISTS'
  | 'NOT_EMPTY'
  | 'BAD_VERSION'
  | 'NO_CHILDREN_FOR_EPHEMERALS';

export interface Granted {
  session: string;
  timeoutMs: number;
}

/** What the contract's promise resolves to. `connect` gives `Granted`. */
export type Value = string | Stat | null | { data: string; stat: Stat } | string[] | Granted | undefined;

export type Outcome = { value: Value } | { error: ErrorCode };

/** `zxid` is the server's latest transaction. */
export type ZooKeeperAnswer = Outcome & { zxid: number };

export interface Session {
  id: string;
  /** The client that opened it. */
  owner: number;
  /** When the server last heard from it, and its timeout. */
  renewedAt: number;
  ms: number;
  /** Later than the timeout asks, because a server looks for silent sessions only now and then. */
  endsAt: number;
}

/** The contract has no `setData`, so a znode keeps its data and its version, 0. */
export interface Znode {
  path: string;
  /** Null for the root. */
  parent: string | null;
  data: string;
  /** The client that created it. */
  maker: number;
  /** Null unless it is ephemeral. */
  session: string | null;
  /** The transactions that created it, and that last added or removed a child. */
  czxid: number;
  pzxid: number;
  /** How many children it has ever had, which is the next sequence number. */
  counter: number;
}

/** `exists` and `getData` watch the znode itself. */
export interface Watch {
  on: 'znode' | 'children';
  path: string;
  session: string;
  line: number;
}

export interface Server {
  zxid: number;
  sessions: readonly Session[];
  znodes: readonly Znode[];
  watches: readonly Watch[];
}

export interface ZooKeeperTypes extends ElectionTypes {
  state: Server;
  call: Call;
  answer: ZooKeeperAnswer;
  notice: WatchedEvent;
}
