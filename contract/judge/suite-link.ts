/**
 * The line between the judge and a folder kata's suite. The suite is as hostile as a submission, so it lives in an
 * isolate of its own, and only JSON texts cross. The judge checks every answer.
 */
import type { CrashSite } from './judge-session.ts';

/** Takes a `Question`, and returns a `SuiteReply`. It never throws. */
export type AskSuite = (question: string) => string;

/** `seed` restarts the suite's randomness. */
export type Question = { seed: number } & (
  | { kind: 'outline' }
  /** `targets` has a node's id for each request to make up. */
  | { kind: 'plan'; nodes: readonly number[]; targets: readonly number[] }
  /** If `isShrinking`, no learner reads the sentences. */
  | ({ kind: 'judge'; isShrinking?: boolean } & Witnessed)
);

/** A `failure`'s position is in the suite's generated code. */
export type SuiteReply = { answer: unknown; failure?: undefined } | { failure: CrashSite };

/** The answer to `outline`. */
export interface Outline {
  always: string[];
  eventually: string[];
  finalRequest?: unknown;
}

/** The answer to `plan`. */
export interface Planned {
  requests: unknown[];
  /** The indices of the requests that must go to their target, because the suite looked at it. */
  pinned: number[];
  /** Whether the suite looked at any node's id, which a request may then name. */
  namesNodes: boolean;
}

/** One of the answers to `judge`. Its sentence is a list of texts, and of the `order` of each event that it cites. */
export interface Breach {
  rule: string;
  sentence: (string | number)[];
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
  messages: number;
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
  /** The operations that take a reply, and what its deadline rests on. */
  answering: readonly string[];
  faultsEndedAt: number;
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
