/**
 * Rules about a submission's text rather than its behaviour. They need a formatter or a parser, which an isolate lacks,
 * so they are checked outside the sandbox without running anything. A kata's `suite/static/index.ts` default-exports
 * them.
 */
import type { Language } from '../language/languages.ts';
import type { TraceEvent } from '../verdict/trace.ts';

export interface Submitted {
  source: string;
  language: Language;
  /** The source as its formatter prints it, if only the language's engine has that formatter. */
  formatted?: string | undefined;
  /**
   * The values of the exports that the contract declares as text, and the suite's `evidence`. They are hostile: parse
   * them, never run them.
   */
  texts: Readonly<Record<string, string>>;
}

export interface StaticFinding {
  invariant: string;
  /** One or two sentences, as in a violation. */
  message: string;
  /** The evidence to show beside the message. */
  state: TraceEvent['state'];
}

export interface StaticRule {
  id: string;
  title: string;
  /** What is wrong if it breaks, in a few words. */
  headline?: string;
  /** Set if `texts` are not enough, so that `grade --exec` cannot check it. */
  readsSource?: boolean;
}

export interface StaticChecks {
  /** Worst first. */
  rules: readonly StaticRule[];
  /** Loads the slow dependencies in advance. */
  warm(): Promise<void>;
  /**
   * Returns the violations, worst first, or none. Hostile input must never make it reject, so a rejection is our
   * failure.
   */
  check(submitted: Submitted): Promise<StaticFinding[]>;
  /** False once an input has left a parser unusable, so that a fresh process replaces it. Default: true. */
  sound?(): boolean;
}
