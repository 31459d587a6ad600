/** `quorum-dojo/kit`, format 1: all that a kata's suite.ts may import. */
import type { GroupName, Handed, Operation, Replies, RuleId, SceneId } from './shapes.d.ts';

export type { Operation };

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

/** Something that happened on a node. In a sentence it reads "at 30 ms", and links to the diagram. */
export interface Moment {
  /** The node's id. */
  node: number;
  /** Milliseconds since the execution began. */
  at: number;
  /** It rises from each moment to the next. Compare this, because many moments share a millisecond. */
  order: number;
}

/** A client's request, with its arguments by name. */
export type Request<Asked extends Operation = Operation> = Asked extends Operation
  ? Asked &
      Moment & {
        kind: 'request';
        /** Absent unless the node has answered. */
        reply?: Reply<Asked>;
        /** The crash that ended it before any reply. It may still have taken effect. */
        cancelled?: Crash;
      }
  : never;

export interface Reply<Asked extends Operation = Operation> extends Moment {
  kind: 'reply';
  value: Replies[Asked['operation']];
  request: Request<Asked>;
}

/** What a node handed to its application, with its arguments by name. */
export type Output = Handed & Moment & { kind: 'output' };

export interface Crash extends Moment {
  kind: 'crash';
}

export type Event = Request | Reply | Output | Crash;

/** The ids of each group's nodes. */
export type Groups = { [Name in GroupName]: number[] };

/** For this time, every message from one node to another was lost. `until` may lie beyond the history's end. */
export interface Cut {
  from: number;
  to: number;
  since: number;
  until: number;
}

/** What a node cost during some time. Bytes are those of JSON in UTF-8. */
export interface Costs {
  node: number;
  messages: number;
  bytesSent: number;
  /** The most that its disk held. */
  bytesStored: number;
}

/** What clients saw of one execution. Every list of events is in order. */
export interface History {
  /** The nodes' ids. */
  nodes: number[];
  groups: Groups;
  /** The nodes that have not crashed for good. */
  survivors: number[];
  events: Event[];
  requests: Request[];
  replies: Reply[];
  outputs: Output[];
  crashes: Crash[];
  /** The requests that `finalRequest` made. Empty in an `always` rule. */
  finalRequests: Request[];
  /** The requests of each client that reacts. */
  clients: Request[][];
  /** The kinds of fault that took place, as kata.json names them. */
  faults: string[];
  /** The links that were cut. A single lost message is no cut. */
  cuts: Cut[];
  /** When the last fault so far ends, or 0 without any. Wrong clocks stay wrong, and do not count. */
  faultsEndedAt: number;
  /** The id of the scene, if the execution plays one as it is written. */
  scene?: SceneId;
  /** Only in such a scene: each node's costs between two times, to the nearest 100 ms. Default: the whole scene. */
  costs(fromMs?: number, toMs?: number): Costs[];
  /** How many messages the nodes sent. */
  messages: number;
  /** The first message sent after the time to settle had run out. Absent in an `always` rule. */
  lateMessage?: Moment;
}

/** Made by `say`. */
export interface Sentence {
  readonly isSentence: true;
}

/** Returns a sentence if the history breaks the rule, and a falsy value if it keeps it. */
export type Rule = (history: History) => Sentence | string | false | null | undefined;

/** Seeded, so every execution can be played again. */
export interface Random {
  /** An integer from `low` to `high`, both included. */
  between(low: number, high: number): number;
  /** True with this probability. */
  chance(probability: number): boolean;
  pick<Item>(items: readonly Item[]): Item;
}

export interface Client {
  random: Random;
  /** The request's number within its execution, from 1. Use it to make values distinct. */
  n: number;
  /** The id of the node that gets the request. */
  node: number;
  nodes: number[];
  groups: Groups;
  /** The requests planned before this one, or their clients' first. Any may be left out, or come later than this one. */
  earlier: (Operation & { node: number })[];
}

/** A request. With `node`, it goes to the node that has this id. */
export type Addressed = Operation & { node?: number };

/**
 * A client that reacts: a generator that yields up to 20 requests, and gets each one's reply. If a crash cancels a
 * request, its `yield` throws. It may be left waiting at any `yield`, and is run afresh for each reply.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- TypeScript gives all of a generator's yields one type.
export type Conversation = Generator<Addressed, void, any>;

/** Writes out an execution. Only `wait` lets time pass, and the scene's end heals the network. Nodes go by their ids. */
export interface Scene {
  random: Random;
  nodes: number[];
  groups: Groups;
  /** A node that is down or paused misses the request. */
  ask(node: number, request: Operation | (() => Conversation)): void;
  wait(ms: number): void;
  /** Loses all messages between these nodes and the `others`, which by default are the rest. */
  cut(nodes: number[], others?: number[]): void;
  /** Lets messages between these nodes and the `others` take so long. */
  slow(delayMs: number, nodes: number[], others?: number[]): void;
  pause(node: number): void;
  /** Ends every cut, slow link and pause. */
  heal(): void;
  /** The node stays down for good, unless `restart` follows. */
  crash(node: number): void;
  restart(node: number): void;
}

/**
 * What the kit can prove from a counterexample's messages, saves and replies. A *round* is a node's questions to others,
 * a *value* is a string that only one request has, and its *version* is the numbers that travel beside it.
 */
export type FactName =
  /** A round ended before a majority had answered. */
  | 'too-few-answers'
  /** The same, and one node's answer had arrived twice. */
  | 'repeated-answer'
  /** The same, and an answer to an earlier round had arrived. */
  | 'stale-answer'
  /** A node acted at once, without a value that a client had seen. */
  | 'asked-nobody'
  /** A reply had an open request's value, which no majority had confirmed. */
  | 'unconfirmed'
  /** Two values had one version. */
  | 'same-version'
  /** One value had two versions. */
  | 'changed-version'
  /** A later request's value had no higher version, and lost. */
  | 'low-version'
  /** A node got a value, but kept an older one or none. */
  | 'kept-older'
  /** Nodes got the same two values, and kept different ones. */
  | 'kept-different'
  /** A node answered for a value and crashed, and its disk lacked that value. */
  | 'unsaved'
  /** A node acted on a message or request, and crashed before its next save. */
  | 'acted-without-saving'
  /** A restarted node did not show the value on its disk. */
  | 'not-restored'
  /** The time ran out, and a lost message had not been sent again. */
  | 'not-resent'
  /** A node got a message that its sender kept waiting on, and sent no answer. */
  | 'unanswered'
  /** A late message had already been answered. */
  | 'resent-after-answer'
  /** The time ran out, although a majority had answered. */
  | 'kept-waiting'
  /** No survivor sent a value to a node that had to output it. */
  | 'never-sent'
  /** A node got a value, and never output it. */
  | 'held-back';

/** A mistake that a verdict names if its counterexample proves it, by a `fact` or by a `test`. */
export interface Mistake {
  /** What the program did wrong, in up to 80 characters. */
  headline: string;
  fact?: FactName;
  /** Like a rule, on the history up to the breach. Demand evidence: a test that fits most failures misleads. */
  test?: Rule;
  /** Only if this rule broke. */
  rule?: RuleId;
  /** Only if this kind of fault took place, as kata.json names it. */
  fault?: string;
  /** The step that teaches it, from 1. A lesson keeps quiet about it until the learner tries that step. */
  step?: number;
  /** The hint that helps, from 1. Default: that step's, or else the rule's. */
  hint?: number;
}

export interface Suite {
  /** Makes up one request, or one client's. The judge decides when it comes, and which faults it meets. */
  request?(client: Client): Addressed | Conversation;
  /** One for each scene in kata.json. */
  scenes?: { [Id in SceneId]: (scene: Scene) => void };
  /** Each survivor gets this one, or all of these, once the time to settle has run out. Each must take a reply. */
  finalRequest?: Operation | Operation[];
  /** Rules that hold at every moment. Their history may end anywhere, with requests still open. */
  always?: { [Id in RuleId]?: Rule };
  /** Rules that hold `settleMs` after the last fault and request. Their history ends then, or with the final replies. */
  eventually?: { [Id in RuleId]?: Rule };
  /** Up to 30, by id. A verdict names the first that its counterexample proves, so list narrow ones first. */
  mistakes?: Record<string, Mistake>;
}

/** A suite's default export. Each rule of kata.json belongs in `always` or in `eventually`, unless it is a budget. */
export declare function defineSuite(suite: Suite): Suite;

/**
 * A template tag for a rule's sentence. A moment becomes a link, a sentence or a string stays as it is, and any other
 * value becomes JSON. The latest moment is where the rule broke, and an output named last gives the learner's line.
 */
export declare function say(texts: TemplateStringsArray, ...parts: (Moment | Sentence | Json)[]): Sentence;

/** What one machine would do, one request after the other. */
export interface Model<State> {
  /** Any JSON. */
  initial: State;
  /** Returns the next state and the right reply. It must not change `state`. */
  step(state: State, request: Operation): [next: State, reply: Json];
  /** Requests with different keys never affect each other. Each key then has a state of its own, which is faster. */
  key?(request: Operation): string | number;
}

/**
 * An `always` rule: each request takes effect at one moment before its reply. One without a reply may take effect at
 * any later moment, or never. If a history has too many orders to try, the rule holds.
 */
export declare function linearizable<State>(model: Model<State>): Rule;

/** An `eventually` rule: unless its node crashes, each request is answered within `settleMs` of itself or the last fault. */
export declare const answered: Rule;

/** The first event whose key an earlier one has too, with that earlier event. Keys are compared as JSON. */
export declare function findRepeat<Item extends Moment>(
  events: readonly Item[],
  keyOf: (event: Item) => Json,
): { first: Item; again: Item } | undefined;
