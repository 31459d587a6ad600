/**
 * The seam inside the isolate, between the realm (hardening, modules, console: grader/sandbox/realm) and a kata's suite (grader/kit).
 * Types only, as both sides are bundled into the judge's script. The suite never touches the guest but through `Guest`.
 */
import type { Replay } from './replay.ts';
import type { Counterexample, Remark, RuleResult, Verdict, Violation } from './verdict.ts';
import type { Trace } from './trace.ts';

/** One exported name of a kata's contract, and what it must be. */
export type ExportKind = 'class' | 'function' | 'string' | 'array';

/** In the *generated* module, both from 1. */
export interface Position {
  line: number;
  column: number;
}

/** A description of what the guest threw, and where it was thrown if that is known. */
export interface CrashSite extends Partial<Position> {
  error: string;
}

/** How much a session has explored. A verdict carries these fields unchanged. */
export type Tally = Pick<Verdict, 'schedules' | 'events' | 'traceHash' | 'coverage'>;

/** The guest threw. Only a crash that a session reports has a whole tally, rules and perhaps a counterexample. */
export interface Crash extends CrashSite, Partial<Tally> {
  kind: 'crashed';
  counterexample?: Counterexample;
  rules?: RuleResult[];
}

/**
 * Which guest code did what. Keys are the judge's own records: a message sent, a state saved, an event. A value is the guest function that
 * ran, or an Error that the judge created inside the guest's call to its environment.
 */
export type Sights = Map<object, unknown>;

/**
 * Makes a value of the judge's fit to give to the guest: plain objects, arrays, and functions of up to two arguments. In a warm isolate
 * it returns a copy in the guest's realm, elsewhere the value itself, so pass only what the guest may keep and change.
 */
export type HandOver = <T>(value: T) => T;

/** What the judge needs of the guest's realm, which in a warm isolate is not its own. */
export interface GuestRealm {
  readonly handOver: HandOver;
  /** For `Sights`: only an error of the guest's realm has the guest's frames in its stack. */
  readonly Error: ErrorConstructor;
}

/** The guest's module. Its instances share no state, not even module variables. */
export interface Guest extends GuestRealm {
  /** Whether its source can make a promise. Only then are the promises that a handler leaves seen to before anybody looks at its node. */
  readonly promising: boolean;
  /**
   * Returns the exports of another instance (the same frozen one if the module is stateless): hostile values, to be read once.
   * Throws whatever the module throws.
   */
  instantiate(): Readonly<Record<string, unknown>>;
  /**
   * Total: a description of anything thrown, at most 500 characters, and the position in the *generated* module it came from.
   * Never throws, whatever getters or proxies the value has.
   */
  describe(thrown: unknown): CrashSite;
  /** Finds where a guest function begins, or where the guest's code called the judge's that created an Error. Undefined if that is not certain. */
  locate(seen: unknown): Position | undefined;
  /** Takes down from now on what the guest prints, or stops; nothing in the isolate tells it so. */
  listen(on: boolean): void;
  /** What it has printed since this was last asked, its beginning if it was long; '' where nobody listens. */
  printed(): string;
  /** Restarts the virtual Math.random and Date for a schedule, so that no schedule depends on the one before it. */
  reseed(seed: number): void;
}

/** A violation whose line and column are those of the generated module. */
export type LocatedViolation = Violation & { column?: number };
/** So is a remark's. */
export type LocatedRemark = Remark & { column?: number };

/** What a session has to say so far, or at its end. Everything in it was built by the judge, never by the guest. */
export type SessionResult = Tally &
  ({ kind: 'explored'; violations: LocatedViolation[]; sample: Trace; bonus: string[]; rules?: RuleResult[] } | Crash);

export type RunResult = { kind: 'ran'; trace: Trace; pairs?: [number, number][]; complaints: string[] } | Crash;

/** What a kata's `suite/index.ts` default-exports: made by `defineSuite` of the kit. */
export interface Suite {
  /** The contract's exports by name. */
  exports: Record<string, ExportKind>;
  /** Ids of the invariants, bonuses apart. */
  invariants: readonly string[];
  /** What the contract hands a submission in place of the platform's own: by what it wanted, such as 'to wait', the words for it. */
  instead?: Readonly<Record<string, string>>;
  /** What to tell a failed submission that makes promises where the contract wants none. */
  promises?: string;
  /**
   * Forgets everything about the last submission. Only a suite that has this judges in a warm isolate. It must pass every object that it
   * gives the guest through `handOver`, and so cannot give it promises.
   */
  reset?: (() => void) | undefined;
  /**
   * Opens a session; nothing runs until `explore`. `effort` is how many times as much work as usual goes into short counterexamples, for
   * measuring what there is to find; 1 where it is not said. With `replay`, the session plays that one schedule and shrinks nothing. If the suite cannot read that schedule, this throws an Error whose message starts with `Cannot replay: `.
   */
  open(guest: Guest, options: { seed: number; schedules: number; effort?: number; replay?: Replay }): JudgeSession;
  /** Executes the visible scenario once. Throws where the submission has to be waited for. */
  run(guest: Guest, options: { seed: number }): RunResult;
  /** As `run`, in steps. */
  running?(guest: Guest, options: { seed: number }): Generator<void, RunResult>;
}

/** How far a session has come. */
export interface Explored {
  /** Schedules explored in all. */
  schedules: number;
  /** Invariants found broken in them, bonuses apart. */
  broken: number;
  /** Nothing is left to explore. */
  finished: boolean;
}

/**
 * Where a submission answers with promises, its microtasks have to run in between, and nothing inside an isolate can make them. What is
 * done in steps yields there: whoever called calls `next` again, from outside.
 */
export interface JudgeSession {
  /** Explores up to `count` further schedules. */
  explore(count: number): Explored;
  /** Shrinks what failed and says what was found. */
  conclude(): SessionResult;
  /** As `explore`, in steps. */
  exploring?(count: number): Generator<void, Explored>;
  /** As `conclude`, in steps. */
  concluding?(): Generator<void, SessionResult>;
}
