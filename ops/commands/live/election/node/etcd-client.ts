/**
 * The contract's `Etcd` over the etcd3 library. It uses only the library's plain calls: its leases and watches renew,
 * retry and reconnect by themselves, which is the learner's job. The alternative, node-etcd, speaks only etcd's old
 * API.
 */
import * as library from 'etcd3';
import type {
  Compare,
  Etcd,
  KeyValue,
  Operation,
  OperationResponse,
  WatchResponse,
} from '#content/katas/election-on-etcd/api.d.ts';
import type { Turns } from './turns.ts';

export const openEtcd = (address: string): library.Etcd3 => {
  const once = { execute: (call: () => unknown) => call() } as never;
  return new library.Etcd3({
    hosts: address,
    faultHandling: { global: once, host: () => once },
    grpcOptions: { 'grpc.enable_http_proxy': 0 },
  });
};

/** Calls `onRequest` for each request, and answers through `turns`. */
export function etcdOver(client: library.Etcd3, turns: Turns, onRequest: () => void = () => {}): Etcd {
  /** The library rejects with every error of the server’s, so a throw is a mistake in the arguments. */
  const ask = <Raw, Answer>(send: () => Promise<Raw>, read: (raw: Raw) => Answer): Promise<Answer> =>
    new Promise((resolve, reject) => {
      onRequest();
      // Made here, so that its stack has the solution's line.
      const failure = new Error();
      send().then(
        (raw) => turns.post(() => resolve(read(raw))),
        (error: Error) => turns.post(() => reject(Object.assign(failure, described(error)))),
      );
    });
  const leaseOf = ({ ID, TTL }: { ID: string; TTL: string }) => ({ ID, TTL: Number(TTL) });
  const { kv, leaseClient } = client;

  return {
    leaseGrant: (TTL) => ask(() => leaseClient.leaseGrant({ TTL }), leaseOf),
    leaseKeepAlive: (ID) => ask(() => keepAlive(client, ID), leaseOf),
    leaseRevoke: (ID) =>
      ask(
        () => leaseClient.leaseRevoke({ ID }),
        () => undefined,
      ),
    get: (key, options) =>
      ask(
        () => kv.range(rangeOf(key, options?.prefix)),
        (raw) => ({ revision: revisionOf(raw), kvs: raw.kvs.map(keyValueOf) }),
      ),
    put: (key, value, options) =>
      ask(
        () => kv.put(putOf(key, value, options?.lease)),
        (raw) => ({ revision: revisionOf(raw) }),
      ),
    delete: (key) =>
      ask(
        () => kv.deleteRange(rangeOf(key)),
        (raw) => ({ revision: revisionOf(raw), deleted: Number(raw.deleted) }),
      ),
    txn: ({ compare, success = [], failure = [] }) =>
      ask(
        () =>
          kv.txn({ compare: compare.map(compareOf), success: success.map(requestOf), failure: failure.map(requestOf) }),
        (raw) => ({ revision: revisionOf(raw), succeeded: raw.succeeded, responses: raw.responses.map(responseOf) }),
      ),
    watch(key, options, listener) {
      onRequest();
      const request = { ...rangeOf(key, options?.prefix), start_revision: options?.startRevision };
      return watch(client, request, turns, listener);
    },
  };
}

function described(error: Error): { code: string; message: string } {
  if (error instanceof library.EtcdLeaseInvalidError)
    return { code: 'LEASE_NOT_FOUND', message: 'LEASE_NOT_FOUND: the lease is gone.' };
  const isRefusal = error instanceof library.GRPCInvalidArgumentError || error instanceof library.GRPCOutOfRangeError;
  return { code: isRefusal ? 'INVALID_ARGUMENT' : 'UNAVAILABLE', message: error.message };
}

async function keepAlive(client: library.Etcd3, ID: string): Promise<library.ILeaseKeepAliveResponse> {
  const stream = await client.leaseClient.leaseKeepAlive();
  return new Promise((resolve, reject) => {
    stream.on('data', resolve).on('error', reject);
    stream.on('end', () => reject(new Error('The server closed the connection.')));
    stream.write({ ID });
    stream.end();
  });
}

function watch(
  client: library.Etcd3,
  request: library.IWatchCreateRequest,
  turns: Turns,
  listener: (response: WatchResponse) => void,
): { cancel(): void } {
  let open = true;
  const tell = (response: WatchResponse): void =>
    turns.post(() => {
      if (!open) return;
      if (response.canceled) cancel();
      listener(response);
    });
  const lost = (): void => tell({ canceled: true, code: 'UNAVAILABLE' });
  const opening = client.watchClient.watch().then((stream) => {
    stream.on('data', (raw) => watchResponsesOf(raw).forEach(tell));
    stream.on('error', lost).on('end', lost);
    stream.write({ create_request: request });
    return stream;
  }, lost);
  function cancel(): void {
    if (!open) return;
    open = false;
    void opening.then((stream) => {
      // The library would take the cancellation of a stream that is still writable for a lost connection.
      stream?.end();
      stream?.cancel();
    });
  }
  return { cancel };
}

/** The server also confirms a new watch, which the contract does not pass on. */
function watchResponsesOf(raw: library.IWatchResponse): WatchResponse[] {
  const { canceled, compact_revision, events } = raw;
  const compactRevision = Number(compact_revision);
  if (compactRevision > 0) return [{ canceled: true, code: 'COMPACTED', compactRevision }];
  if (canceled) return [{ canceled: true, code: 'UNAVAILABLE' }];
  const read = events.map(({ type, kv }) => ({ type: type === 'Put' ? 'PUT' : 'DELETE', kv: keyValueOf(kv) }) as const);
  return read.length > 0 ? [{ canceled: false, revision: revisionOf(raw), events: read }] : [];
}

const revisionOf = ({ header }: { header: library.IResponseHeader }): number => Number(header.revision);

const keyValueOf = (raw: library.IKeyValue): KeyValue => ({
  key: raw.key.toString(),
  value: raw.value.toString(),
  createRevision: Number(raw.create_revision),
  modRevision: Number(raw.mod_revision),
  version: Number(raw.version),
  lease: raw.lease,
});

function rangeOf(key: string, prefix?: boolean): { key: Buffer; range_end?: Buffer } {
  if (!prefix) return { key: Buffer.from(key) };
  const { start, end } = library.Range.prefix(key);
  return { key: start, range_end: end };
}

const putOf = (key: string, value: string, lease?: string): library.IPutRequest => ({
  key: Buffer.from(key),
  value: Buffer.from(value),
  lease,
});

const results = { '=': 'Equal', '!=': 'NotEqual', '<': 'Less', '>': 'Greater' } as const;
const targets = {
  createRevision: ['Create', 'create_revision'],
  modRevision: ['Mod', 'mod_revision'],
  version: ['Version', 'version'],
  lease: ['Lease', 'lease'],
  value: ['Value', 'value'],
} as const;

function compareOf({ key, target, result, value }: Compare): library.ICompare {
  if (!Object.hasOwn(targets, target) || !Object.hasOwn(results, result))
    throw new TypeError(`A transaction cannot compare ${target} with ${result}.`);
  const [name, field] = targets[target];
  const operand = target === 'value' ? Buffer.from(value as string) : value;
  return { key: Buffer.from(key), target: name, result: results[result], [field]: operand };
}

function requestOf(operation: Operation): library.IRequestOp {
  switch (operation.type) {
    case 'put':
      return { request_put: putOf(operation.key, operation.value, operation.lease) };
    case 'get':
      return { request_range: rangeOf(operation.key, operation.prefix) };
    case 'delete':
      return { request_delete_range: rangeOf(operation.key) };
    default:
      throw new TypeError('An operation’s type must be put, get or delete.');
  }
}

function responseOf({ response_range: got, response_delete_range: gone }: library.IResponseOp): OperationResponse {
  if (got) return { type: 'get', kvs: got.kvs.map(keyValueOf) };
  return gone ? { type: 'delete', deleted: Number(gone.deleted) } : { type: 'put' };
}
