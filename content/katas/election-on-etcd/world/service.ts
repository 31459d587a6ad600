/** etcd as a pure step from state and call to state and answer. service.test.ts holds it to a real server's answers. */
import type { Origin, ServiceOf } from '#grader/sim/service/service.ts';
import type { LeaseID, Operation } from '../api.d.ts';
import { type Call, type EtcdTypes, type Lease, noLease, type Store, type Transaction } from './calls.ts';
import { carryOut, deletion, holds, kvsIn, writtenTwice } from './keys.ts';
import { type Answered, type Changed, commit, compact, watch } from './revisions.ts';

/** The server grants no shorter lease than this. */
const ttlSecondsMin = 2;
/** The server looks for leases that have run out only now and then. */
const lateMsMax = 1_000;

/** A store without keys or history. A new etcd is at revision 1. */
export const emptyStore = (revision = 1): Store => ({
  revision,
  compacted: 0,
  latest: undefined,
  entries: [],
  leases: [],
  granted: 0,
  watches: [],
});

export const etcdService: ServiceOf<EtcdTypes> = {
  apply,
  expiresAt({ leases }) {
    let first = Infinity;
    for (const { endsAt } of leases) first = Math.min(first, endsAt);
    return first;
  },
  /** Each lease's keys go in a revision of their own. */
  expire(store, now) {
    const over = store.leases.filter(({ endsAt }) => endsAt <= now).sort((one, other) => one.endsAt - other.endsAt);
    return over.reduce<Changed>(
      ({ state, notices = [] }, { id }) => {
        const next = end(state, id);
        return { state: next.state, notices: [...notices, ...(next.notices ?? [])] };
      },
      { state: store },
    );
  },
  hangUp(store, line) {
    const watches = store.watches.filter((one) => one.line !== line);
    return watches.length < store.watches.length ? { ...store, watches } : store;
  },
};

function apply(store: Store, call: Call, origin: Origin): Answered {
  switch (call.name) {
    case 'leaseGrant':
      return grant(store, Math.max(call.TTL, ttlSecondsMin), origin);
    case 'leaseKeepAlive':
      return keepAlive(store, call.ID, origin);
    case 'leaseRevoke': {
      if (!exists(store, call.ID)) return { state: store, answer: { error: 'LEASE_NOT_FOUND' } };
      const ended = end(store, call.ID);
      return { ...ended, answer: { revision: ended.state.revision } };
    }
    case 'get':
      return { state: store, answer: { revision: store.revision, kvs: kvsIn(store.entries, call) } };
    case 'put':
      return write(store, { type: 'put', key: call.key, value: call.value, lease: call.lease ?? noLease }, origin);
    case 'delete':
      return write(store, { type: 'delete', key: call.key }, origin);
    case 'txn':
      return transact(store, call, origin);
    case 'watch':
      return watch(store, call, origin.line);
    case 'compact':
      return compact(store, call.revision);
    case 'rush': {
      const revision = store.revision + call.writes;
      return { state: { ...store, revision }, answer: { revision } };
    }
  }
}

const exists = ({ leases }: Store, lease: LeaseID): boolean => leases.some(({ id }) => id === lease);

function renewed({ id, owner, ms }: Pick<Lease, 'id' | 'owner' | 'ms'>, { now, draw }: Origin): Lease {
  return { id, owner, ms, renewedAt: now, endsAt: now + ms + Math.floor(draw * lateMsMax) };
}

/** An id has 19 digits, which no JavaScript number holds. The first nine are random, and the last ten unique. */
function grant(store: Store, TTL: number, origin: Origin): Answered {
  const granted = store.granted + 1;
  const unique = String(Math.imul(granted, 0x9e37_79b1) >>> 0).padStart(10, '0');
  const ID = `${100_000_000 + Math.floor(origin.draw * 800_000_000)}${unique}`;
  const lease = renewed({ id: ID, owner: origin.client, ms: TTL * 1_000 }, origin);
  return { state: { ...store, granted, leases: [...store.leases, lease] }, answer: { ID, TTL } };
}

function keepAlive(store: Store, ID: LeaseID, origin: Origin): Answered {
  const index = store.leases.findIndex(({ id }) => id === ID);
  if (index < 0) return { state: store, answer: { ID, TTL: 0 } };
  const lease = renewed(store.leases[index]!, origin);
  return { state: { ...store, leases: store.leases.with(index, lease) }, answer: { ID, TTL: lease.ms / 1_000 } };
}

function end(store: Store, lease: LeaseID): Changed {
  const { entries, leases, revision } = store;
  return commit(
    { ...store, leases: leases.filter(({ id }) => id !== lease) },
    entries.filter(({ kv }) => kv.lease !== lease),
    entries.filter(({ kv }) => kv.lease === lease).map(({ kv }) => deletion(kv.key, revision + 1)),
  );
}

function transact(store: Store, { compare, success = [], failure = [] }: Transaction, { client }: Origin): Answered {
  if ((writtenTwice(success) ?? writtenTwice(failure)) !== undefined)
    return { state: store, answer: { error: 'DUPLICATE_KEY' } };
  const succeeded = compare.every((one) => holds(store, one));
  const operations = succeeded ? success : failure;
  if (operations.some((one) => one.type === 'put' && (one.lease ?? noLease) !== noLease && !exists(store, one.lease!)))
    return { state: store, answer: { error: 'LEASE_NOT_FOUND' } };
  const { entries, events, responses } = carryOut(store, operations, client);
  const { state, notices = [] } = commit(store, entries, events);
  return { state, notices, answer: { revision: state.revision, succeeded, responses } };
}

/** A put or a delete is a transaction of one operation. */
function write(store: Store, operation: Operation, origin: Origin): Answered {
  const step = transact(store, { compare: [], success: [operation] }, origin);
  if (!('responses' in step.answer)) return step;
  const { revision, responses } = step.answer;
  const response = responses[0]!;
  return { ...step, answer: response.type === 'delete' ? { revision, deleted: response.deleted } : { revision } };
}
