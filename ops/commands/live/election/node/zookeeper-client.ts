/** The contract's `ZooKeeper` over the node-zookeeper-client library. zookeeper-session.ts keeps its states. */
import { createRequire } from 'node:module';
import library from 'node-zookeeper-client';
import type { Stat, State, WatchedEvent, Watcher, ZooKeeper } from '#content/katas/election-on-zookeeper/api.d.ts';
import type { Turns } from './turns.ts';
import { type Done, type Link, openSession } from './zookeeper-session.ts';

type Failure = Error | library.Exception | null;
type RawWatcher = (event: library.Event) => void;

/** A function that was given twice hears of an event once. */
const toldOf = new WeakMap<library.Event, Set<Watcher>>();

/** Calls `onRequest` for each request, and answers through `turns`. */
export function connectZooKeeper(
  { address, timeoutMs }: { address: string; timeoutMs: number },
  turns: Turns,
  listener: (state: State) => void,
  onRequest: () => void = () => {},
): ZooKeeper {
  onRequest();
  const client = library.createClient(address, { sessionTimeout: timeoutMs, spinDelay: 200, retries: 0 });
  const session = openSession(linkOf(client), timeoutMs, turns, listener);
  client.connect();

  const call: typeof session.call = (send, onAnswer) => {
    onRequest();
    return session.call(send, onAnswer);
  };

  /** The library also sets the watch of a call that we have failed. Such a watch must stay silent. */
  function read<T>(watcher: Watcher | undefined, send: (watcher: RawWatcher, done: Done<T>) => void): Promise<T> {
    let answered = false;
    const tell: RawWatcher = (event) =>
      session.notify(() => {
        const told = toldOf.get(event) ?? new Set();
        if (!answered || told.has(watcher!)) return;
        toldOf.set(event, told.add(watcher!));
        watcher!({ type: event.name as WatchedEvent['type'], path: event.path });
      });
    return call(
      (done) => send((watcher && tell)!, done),
      () => (answered = true),
    );
  }

  return {
    get sessionId() {
      return session.hasConnected() ? idOf(client.getSessionId()) : null;
    },
    create: (path, data, mode) =>
      call((done) => {
        if (!Object.hasOwn(library.CreateMode, mode)) throw new TypeError(`${mode} is not a mode of create.`);
        const create = () => client.create(path, Buffer.from(data), library.CreateMode[mode], answer(done, String));
        return mode.endsWith('SEQUENTIAL') ? asPrefix(create) : create();
      }),
    exists: (path, watcher) =>
      read(watcher, (tell, done) =>
        client.exists(
          path,
          tell,
          answer(done, (stat: library.Stat | null) => stat && statOf(stat)),
        ),
      ),
    getData: (path, watcher) =>
      read(watcher, (tell, done) =>
        client.getData(
          path,
          tell,
          answer(done, (data: Buffer | undefined, stat: library.Stat) => ({
            data: data?.toString() ?? '',
            stat: statOf(stat),
          })),
        ),
      ),
    getChildren: (path, watcher) =>
      read(watcher, (tell, done) =>
        client.getChildren(
          path,
          tell,
          answer(done, (names: string[]) => names),
        ),
      ),
    delete: (path, version = -1) =>
      call((done) =>
        client.remove(
          path,
          version,
          answer(done, () => undefined),
        ),
      ),
    close() {
      onRequest();
      return session.close();
    },
  };
}

const linkOf = (client: library.Client): Link => ({
  isUp: () => client.getState() === library.State.SYNC_CONNECTED,
  ping: (answered) => client.exists('/', (error) => error || answered()),
  close: () => client.close(),
  // Before earlier listeners, so that `close` learns of its success before the session fails the calls in flight.
  on: (event, listener) => client.prependListener(event, listener),
});

/** A callback for the library. */
const answer =
  <Raw extends unknown[], T>(done: Done<T>, convert: (...raw: Raw) => T) =>
  (error: Failure, ...raw: Raw): void =>
    error ? done(error.name) : done(undefined, convert(...raw));

const paths = createRequire(import.meta.url)('node-zookeeper-client/lib/Path.js') as { validate(path: string): void };

/**
 * The library refuses the path '/jobs/' even if the server is to add a number. So it checks it with one, for this call.
 */
function asPrefix(create: () => void): void {
  const { validate } = paths;
  paths.validate = (path) => validate(`${path}0`);
  try {
    create();
  } finally {
    paths.validate = validate;
  }
}

const idOf = (bytes: Buffer): string => String(bytes.readBigUInt64BE());

const statOf = ({ czxid, mzxid, version, ephemeralOwner, numChildren }: library.Stat): Stat => ({
  czxid: Number(czxid.readBigInt64BE()),
  mzxid: Number(mzxid.readBigInt64BE()),
  version,
  ephemeralOwner: idOf(ephemeralOwner),
  numChildren,
});
