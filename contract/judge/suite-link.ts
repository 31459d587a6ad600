/**
 * The line between the judge and a folder kata's suite. The suite is as hostile as a submission, so it lives in an
 * isolate of its own, and only JSON texts cross. The judge checks every answer.
 */
import type { CostLog } from '../folder/costs.ts';
import type { CrashSite } from './judge-session.ts';

/** Takes a `Question`, and returns a `SuiteReply`. It never throws. */
export type AskSuite = (question: string) => string;

/** `seed` restarts the suite's randomness. */
export type Question = { seed: number } & (
  | { kind: 'outline' }
  | (PlanSource & { kind: 'plan'; groups?: GroupIds | undefined; follow?: Following })
  /** If `isShrinking`, no learner reads the sentences. `goals` are the ids of those rules. */
  | ({ kind: 'judge'; isShrinking?: boolean; goals?: readonly string[] } & Witnessed)
  /** Runs a mistake's own test. The answer is its sentence, or null. */
  | ({ kind: 'test'; mistake: string } & Witnessed)
);

/** Each group's nodes, by its name. */
export type GroupIds = Readonly<Record<string, readonly number[]>>;

/** All that decides an execution's requests: `request` with a node's id for each one to make up, or else a scene. */
export type PlanSource = { seed: number; nodes: readonly number[] } & (
  | { targets: readonly number[]; scene?: undefined }
  | { scene: string }
);

/** Asks for the next request of one of a plan's clients, instead of the plan. The answer is null once it has ended. */
export interface Following {
  /** The index of its first request in the plan. */
  client: number;
  /** The ids of that request's node and of all nodes, which may have changed if the suite had not looked at them. */
  node: number;
  nodes: readonly number[];
  /** One per request so far. It is empty if a crash cancelled that. */
  replies: readonly { value?: unknown }[];
}

/** A `failure`'s position is in the suite's generated code. */
export type SuiteReply = { answer: unknown; failure?: undefined } | { failure: CrashSite };

/** The answer to `outline`. */
export interface Outline {
  always: string[];
  eventually: string[];
  scenes: string[];
  hasRequest: boolean;
  finalRequest?: unknown;
  /** Each one's id and fields. `test` is true for a function. */
  mistakes: unknown[];
}

/** The answer to `plan`. */
export interface Planned {
  requests: unknown[];
  /** The indices of the requests that must go to their target, because the suite looked at it. */
  pinned: number[];
  /** Whether the suite looked at any node's id, which a request may then name. */
  namesNodes: boolean;
  /** The indices of the requests whose clients react to their replies. */
  reacting: number[];
  /** What a scene did, in order: the name of each call, and its arguments. An `ask` takes the next of the `requests`. */
  calls?: unknown[][];
}

/** The author's own words, the text of a value among them, or the `order` of an event that the sentence cites. */
export type SentencePart = string | { value: string } | number;

/** One of the answers to `judge`. */
export interface Breach {
  rule: string;
  sentence: SentencePart[];
  /** Whether an `eventually` rule has read a cost, which more time would not lower. */
  isAboutCost: boolean;
}

/** One of kit.d.ts's events. A reply's `request` is that request's `order`. */
export interface WitnessedEvent {
  kind: 'request' | 'reply' | 'output' | 'crash';
  node: number;
  at: number;
  order: number;
  [member: string]: unknown;
}

/** What clients saw of an execution. */
export interface Witnessed {
  nodes: readonly number[];
  survivors: readonly number[];
  events: readonly WitnessedEvent[];
  faults: readonly string[];
  faultsEndedAt: number;
  messages: number;
  /** These four are absent unless the execution has any. A client that reacts is the `order` of each of its requests. */
  clients?: readonly (readonly number[])[] | undefined;
  groups?: GroupIds | undefined;
  cuts?: readonly { from: number; to: number; since: number; until: number }[] | undefined;
  scene?: { id: string; costs: CostLog } | undefined;
  /** Absent unless the `eventually` rules are due. */
  ending?: WitnessedEnding | undefined;
}

export interface WitnessedEnding {
  /** How many of the events came in time. */
  inTime: number;
  /** The `order` of the first final request, or `inTime` if there is none. */
  finalsFrom: number;
  /** Its `order` is one past the last event's. */
  lateMessage?: Pick<WitnessedEvent, 'node' | 'at' | 'order'> | undefined;
  /** The operations that take a reply, and how long it may take. */
  answering: readonly string[];
  settleMs: number;
}

/** What runs in a suite's isolate beside the suite. */
export interface Kit {
  /** The module `quorum-dojo/kit`. */
  exported: object;
  /** `suite` is the default export. Tells `doing` what a failure would interrupt: "The rule `answered`". */
  answer(suite: unknown, question: Question, doing: (what: string) => void): unknown;
  /** The steps that `linearizable` has searched since the last call. Their time is not the author's. */
  takeSearchSteps(): number;
}

/** The suite failed, which says nothing about the submission. */
export class KataError extends Error {
  readonly #site: CrashSite;

  constructor(site: CrashSite) {
    super(site.error);
    this.#site = site;
  }

  get site(): CrashSite {
    return this.#site;
  }

  /** Unlike `instanceof`, this runs no trap of a proxy that a submission has thrown. */
  static is(thrown: unknown): thrown is KataError {
    return typeof thrown === 'object' && thrown !== null && #site in thrown;
  }
}
