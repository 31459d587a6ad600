/** What a world records of an execution. Rules and traces read nothing else. */
import type { NodeFaultKind } from '#contract/verdict/faults.ts';
import type { Glimpse } from '../inspector.ts';
import type { Types } from './service.ts';

/** One run of a client's program, from its start to its crash. */
export interface Life {
  readonly client: number;
  readonly startedAt: number;
}

interface Envelope {
  id: number;
  life: Life;
  /** The call's name, for its answer too. `notice` for a notice. */
  name: string;
  /** The client library's own traffic, such as a ping. */
  routine: boolean;
  sentAt: number;
  /** The index of the event that sent it. */
  sentIn: number;
}
export type CallMessage<T extends Types> = Envelope & {
  kind: 'call';
  call: T['call'];
  /** What the program asked for, if this call carries it. */
  request: Request | undefined;
};
export type Reply<T extends Types> = Envelope &
  ({ kind: 'answer'; answer: T['answer']; to: CallMessage<T> } | { kind: 'notice'; notice: T['notice'] });
export type Message<T extends Types> = CallMessage<T> | Reply<T>;

/** The program called a function of its client library. It is a key of `Origins`. */
export interface Request {
  kind: 'request';
  name: string;
}

/** What passed between a program and its environment, in order. */
export type Action<T extends Types> =
  | Request
  /** A request's promise was rejected. */
  | { kind: 'rejected'; request: Request; code: string }
  /** A listener was called: `what` is a state or an event, such as `DISCONNECTED`. */
  | { kind: 'told'; what: string }
  /** An error that nobody caught, which ends the execution. `by` is its key in `Origins`. */
  | { kind: 'escaped'; error: string; by: object }
  | T['action'];

/** `timer` is the program's, and `library` a timer of its client library's. `broken`: it learns of a lost line. */
export type Cause = 'start' | 'stop' | 'message' | 'timer' | 'library' | 'broken';

/** A client runs until it has nothing left to do. A turn in which it only kept time is not recorded. */
export interface Turn<T extends Types> {
  kind: 'turn';
  at: number;
  life: Life;
  cause: Cause;
  message: Reply<T> | undefined;
  actions: Action<T>[];
  sent: CallMessage<T>[];
  /** Only in an execution that is observed. */
  printed: string;
  glimpse?: Glimpse | undefined;
}

/** The service changes, or answers. */
export interface Applied<T extends Types> {
  kind: 'applied';
  at: number;
  /** Undefined if no line carried the call. */
  message: CallMessage<T> | undefined;
  call: T['call'];
  answer: T['answer'];
  /** Afterwards. */
  state: T['state'];
  sent: Reply<T>[];
}

/** Which messages between a client and the service are lost. */
export type Direction = 'both' | 'calls' | 'answers';

export type Happening<T extends Types> =
  | Turn<T>
  | Applied<T>
  | { kind: 'expired'; at: number; state: T['state']; sent: Reply<T>[] }
  /** At the time at which it would have arrived. */
  | { kind: 'lost'; at: number; message: Message<T> }
  | { kind: Exclude<NodeFaultKind, 'restart'>; at: number; life: Life }
  | { kind: 'cut' | 'heal'; at: number; client: number; direction: Direction }
  | { kind: 'aside'; at: number; aside: T['aside'] }
  /** The last event, unless an error escaped. */
  | { kind: 'end'; at: number };

/** A time in which a fault affected a client. A loss lasts until the client has learnt of it. */
export interface Outage {
  kind: 'crash' | 'pause' | 'cut' | 'loss' | 'delay';
  client: number;
  since: number;
  /** Infinity while it lasts. */
  until: number;
}

export interface History<T extends Types> {
  /** The service's state before the first event. */
  initial: T['state'];
  events: Happening<T>[];
  outages: Outage[];
}
