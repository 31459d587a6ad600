/** The client library's side of one session: it connects, reconnects, and tells the program what it knows. */
import type { Request } from '#grader/sim/service/history.ts';
import type { Settling, Timer } from '#grader/sim/service/process.ts';
import type { State, WatchedEvent } from '../api.d.ts';
import type { Asked } from './arguments.ts';
import type { ZooKeeperAnswer, ErrorCode, Granted, Routine, Value } from './calls.ts';
import { Connection, type Host } from './connection.ts';
import { Watchers } from './watchers.ts';

/** The wait before a reconnection doubles with each failure, up to `backOffMsMax`. */
const backOffMsMin = 100;
const backOffMsMax = 500;
/** A call that cannot be sent takes this long to fail, so that time passes in a loop that retries without a pause. */
const refusalMs = 5;

type Failure = ErrorCode | 'CONNECTION_LOSS';

const reasons: Record<Failure, string> = {
  CONNECTION_LOSS: 'the client is not connected to ZooKeeper',
  SESSION_EXPIRED: 'the session has expired or was closed',
  NO_NODE: 'the znode, or the parent of a new one, does not exist',
  NODE_EXISTS: 'the znode already exists',
  NOT_EMPTY: 'the znode has children',
  BAD_VERSION: 'the znode has another version',
  NO_CHILDREN_FOR_EPHEMERALS: 'the parent is ephemeral',
};

const reject = (to: Settling<Value>, code: Failure): void => to.reject(code, reasons[code]);

export class Client {
  sessionId: string | null = null;
  /** `closed`: the program has called `close`, which may still be under way. */
  stage: 'connecting' | 'connected' | 'expired' | 'closed' = 'connecting';
  readonly #host: Host;
  readonly #listener: (state: State) => void;
  readonly #watchers = new Watchers();
  /** Calls that were sent, and calls that could not be, oldest first. */
  readonly #inFlight: Settling<Value>[] = [];
  readonly #refused: { to: Settling<Value>; code: Failure; timer: Timer }[] = [];
  #connection!: Connection;
  #backOff: Timer | undefined;
  #failures = 0;
  #seenZxid = 0;

  constructor(host: Host, listener: (state: State) => void, request: Request) {
    this.#host = host;
    this.#listener = listener;
    this.#connect(request);
  }

  get isOver(): boolean {
    return this.stage === 'expired' || this.stage === 'closed';
  }

  call(asked: Asked, to: Settling<Value>): void {
    const closes = asked.operation.name === 'close';
    if (this.stage === 'connected') {
      this.#inFlight.push(to);
      this.#connection.send({ ...asked.operation, session: this.sessionId! }, to.request, (answer) => {
        this.#inFlight.shift();
        this.#seenZxid = answer.zxid;
        this.#watchers.add(asked, answer);
        if (closes) this.#connection.close();
        if ('error' in answer) reject(to, answer.error);
        else to.resolve(answer.value);
      });
    } else {
      const timer = this.#host.process.after(refusalMs, () => this.#rejectRefused(1));
      this.#refused.push({ to, code: this.isOver ? 'SESSION_EXPIRED' : 'CONNECTION_LOSS', timer });
      if (closes && !this.isOver) {
        this.#backOff?.cancel();
        this.#connection.close();
      }
    }
    if (closes) this.stage = 'closed';
  }

  #connect(request?: Request): void {
    this.#connection = new Connection(this.#host, {
      hear: (event) => this.#hear(event),
      idle: () => this.stage === 'connected' && this.#sendOwn({ name: 'ping' }),
      lost: () => this.#lost(),
    });
    const call = { name: 'connect', session: this.sessionId, timeoutMs: this.#host.timeoutMs } as const;
    this.#connection.send(call, request, (answer) => this.#shakeHands(answer));
  }

  /** The answer's zxid does not count as seen: the watches have yet to catch up with it. */
  #shakeHands(answer: ZooKeeperAnswer): void {
    // No failure from before may follow CONNECTED, or a program that then waits for CONNECTED would wait for ever.
    this.#rejectRefused(Infinity);
    if ('error' in answer) {
      this.stage = 'expired';
      this.#connection.close();
      return this.#announce('EXPIRED');
    }
    this.stage = 'connected';
    this.sessionId = (answer.value as Granted).session;
    this.#failures = 0;
    const lists = this.#watchers.lists();
    if (lists) this.#sendOwn({ name: 'setWatches', seenZxid: this.#seenZxid, ...lists });
    this.#announce('CONNECTED');
  }

  #sendOwn(call: Routine): void {
    this.#connection.send({ ...call, session: this.sessionId! }, undefined, ({ zxid }) => (this.#seenZxid = zxid));
  }

  #lost(): void {
    if (this.stage === 'connected') {
      this.stage = 'connecting';
      this.#announce('DISCONNECTED');
    }
    for (const to of this.#inFlight.splice(0)) reject(to, 'CONNECTION_LOSS');
    if (this.isOver) return;
    const { process, random } = this.#host;
    const ms = Math.min(backOffMsMin * 2 ** this.#failures++, backOffMsMax);
    this.#backOff = process.after((ms * (1 + random())) / 2, () => this.#connect());
  }

  #rejectRefused(count: number): void {
    for (const { to, code, timer } of this.#refused.splice(0, count)) {
      timer.cancel();
      reject(to, code);
    }
  }

  #hear(event: WatchedEvent): void {
    for (const watcher of this.#watchers.take(event)) this.#tell(watcher, { ...event }, event.type);
  }

  #announce(state: State): void {
    this.#tell(this.#listener, state, state);
  }

  /** The program may call `close` before this turn comes to the news. */
  #tell<News>(listener: (news: News) => void, news: News, what: string): void {
    if (this.stage === 'closed') return;
    const { process } = this.#host;
    process.inspector?.runs(listener);
    process.tell(() => this.stage === 'closed' || listener(news), what);
  }
}
