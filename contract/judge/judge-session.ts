/**
 * The interface inside the isolate between the realm (grader/sandbox/realm: hardening, modules, console) and a kata's
 * suite (grader/kit). Types only, because both sides are bundled into the judge's script. The suite touches the program
 * only through `Program`.
 */
import type { BudgetUse } from '../verdict/budget.ts';
import type { Replay } from '../verdict/replay.ts';
import type { RunSummary } from '../verdict/run-report.ts';
import type { Trace } from '../verdict/trace.ts';
import type { ActingLine, OwnValue } from '../verdict/variables.ts';
import type {
  Cause,
  Cost,
  Counterexample,
  Remark,
  RuleResult,
  StageResult,
  StepChecks,
  TooManyEvents,
  Verdict,
  Violation,
} from '../verdict/verdict.ts';

/** The kind of value that a kata's contract requires of an export. */
export type ExportKind = 'class' | 'function' | 'string' | 'array';

/** A position in the *generated* module. Line and column count from 1. */
export interface Position {
  line: number;
  column: number;
}

/** A description of what the program threw, and where it was thrown if that is known. */
export interface CrashSite extends Partial<Position> {
  error: string;
}

/** The program's first use, in one execution, of something that its language has elsewhere. `error` gives advice. */
export interface Missed extends CrashSite {
  /** What the program got: an error, no value, a time that stands still, or a value that the judge cannot read. */
  effect: 'threw' | 'undefined' | 'frozen' | 'unreadable';
  times: number;
}

/** Where a goroutine or a task is stuck. The line is the learner's own, and the words are the engine's. */
export interface Blocked {
  /** "a goroutine". */
  who: string;
  line: number;
  /** "waiting for a mutex". */
  doing: string;
}

/** A `Date` that gains `stepMs` at each reading. */
export interface MovingDate {
  nowMs: number;
  stepMs: number;
}

/** How much a session has explored. A verdict carries these fields unchanged. */
export type Tally = Pick<Verdict, 'schedules' | 'events' | 'traceHash' | 'coverage'>;

/** A stage's outcome before the static checks, which may still break it. */
export type SessionStage = StageResult & { staticRules?: readonly string[] };

/** What a result says about a kata's stages, if it has any. A verdict or a report has the same fields. */
export interface Staged {
  stages?: SessionStage[];
  steps?: LocatedSteps;
  unfinished?: true;
}

/** A shortfall's lines and columns are those of the generated module. */
export interface LocatedSteps extends Pick<StepChecks, 'perStage' | 'sample'> {
  within?: { stage: string; held: number; shortfall?: LocatedShortfall };
}
export type LocatedShortfall =
  | { kind: 'violation'; violation: LocatedViolation }
  | ({ kind: 'crash'; counterexample?: Counterexample } & CrashSite);

/** How far the steps' checks have come. */
export interface CheckedSteps {
  steps?: LocatedSteps;
  finished: boolean;
}

/** A timer or a call that makes events. */
export type EventSource = Pick<TooManyEvents, 'call' | 'timerMs'> & Partial<Position>;

/** The program threw. Only a crash that a session reports has a whole tally, rules and perhaps a counterexample. */
export interface Crash extends CrashSite, Partial<Tally>, Staged {
  kind: 'crashed';
  counterexample?: Counterexample;
  rules?: RuleResult[];
  /** Set if the session stopped the program at a ceiling. The verdict is then `exhausted`. */
  tooManyEvents?: TooManyEvents & EventSource;
  /** For a crash that no session has explained: in a run, while the module loads, or in a microtask. */
  missed?: Missed[];
  /** See `Program.noteChange`. */
  changes?: LocatedRemark[];
}

/**
 * Which part of the program did what. Keys are the judge's own objects: a message sent, a state saved, an event. A
 * value is the program's function that ran, or an Error that the judge created inside the program's call to its
 * environment.
 */
export type Origins = Map<object, unknown>;

/**
 * Prepares one of the judge's values for the program: plain objects, arrays, and functions of up to four arguments. In a
 * warm isolate it returns a copy in the program's realm, and otherwise the value itself, so pass only values that the
 * program may keep and change.
 */
export type HandOver = <T>(value: T) => T;

/** The parts of the program's realm that the judge needs. In a warm isolate the two have separate realms. */
export interface ProgramRealm {
  readonly handOver: HandOver;
  /** For `Origins`: only an error of the program's realm has the program's frames in its stack. */
  readonly Error: ErrorConstructor;
}

/** As much of a promise as a suite may use: it cannot chain or await one. */
export interface JudgePromise<T> {
  then<Reason>(resolved: (value: T) => void, rejected?: (reason: Reason) => void): void;
}

export interface Resolvers<T> {
  promise: JudgePromise<T>;
  resolve: (value: T) => void;
  reject: (reason: unknown) => void;
}

/** Makes every promise that passes between a suite and a program. JavaScript's own `Promise` is one. */
export interface PromiseMaker {
  new <T>(start: (resolve: (value: T) => void, reject: (reason: unknown) => void) => void): JudgePromise<T>;
  withResolvers<T>(): Resolvers<T>;
  resolve(value: unknown): JudgePromise<unknown>;
}

/** A kind of promise, and the way to run its callbacks. */
export interface Microtasks {
  readonly Promise: PromiseMaker;
  /** Runs those that the judge itself can run. Unless it returns true, the suite must then yield. */
  run(): boolean;
}

/** A field of one of the program's objects. */
export type OwnField = [name: string, value: OwnValue];

/** The program's module. Its instances share no state, not even module variables. */
export interface Program extends ProgramRealm {
  /**
   * Whether the source can create a promise. Only then does the judge settle a handler's promises before it inspects
   * the node.
   */
  readonly promising: boolean;
  /** Only a program behind a facade has its own. */
  readonly microtasks?: Microtasks;
  /**
   * Returns the exports of a new instance (the same frozen one if the module is stateless). They are hostile values, so
   * read each once. Rethrows anything that the module throws.
   */
  instantiate(): Readonly<Record<string, unknown>>;
  /**
   * Describes any thrown value in at most 500 characters, with its position in the *generated* module. Never throws,
   * even if the value has hostile getters or is a proxy.
   */
  describe(thrown: unknown): CrashSite;
  /**
   * Finds where one of the program's functions begins, or where the program called the judge code that created an
   * Error. Undefined if that is not certain. Only a function has `within`: its name in the generated module, which may
   * be empty.
   */
  locate(seen: unknown): (Position & { within?: string }) | undefined;
  /** Replaces `locate` for the Error of a call in a trace's `lines`, if a verdict may blame another line for that call. */
  locateCall?(error: unknown): Position | undefined;
  /**
   * What a promise was rejected with since the last call, if the program did not handle that. `thrown` serves only for
   * `locate`. Unless the suite sets `hearsRejections`, such a rejection ends the job instead.
   */
  escaped?(): { error: string; thrown: unknown } | undefined;
  /** The node or request that got this environment has crashed, so a program behind a facade can free it. */
  release?(environment: object): void;
  /** What the program has found missing since `reseed`, even if it caught the error after its module had loaded. */
  missed?(): Missed[];
  /**
   * Replaces one facility's `undefined` with a decoy, until called with null. A decoy passes a feature test, but throws
   * wherever `undefined` would, and `missed` then lists it as `threw`.
   */
  setDecoy?(missed: Missed | null): void;
  /** Whether any execution has asked `Date` for the time. */
  hasReadDate?(): boolean;
  /** Null freezes `Date` again. Nodes can signal through a moving one, so it must never earn a pass. */
  moveDate?(date: MovingDate | null): void;
  /**
   * Follows where the program waits until `listen(false)`. Call the result before any further execution, with a
   * node's id, and with the origin of one of its calls in case the kata has no ids.
   */
  followWaits?(): (node: number, seen: unknown) => Blocked | undefined;
  /** Starts or stops recording the program's console output. The program cannot detect this. */
  listen(on: boolean): void;
  /** The output since the last call, cut to its beginning if it was long. Empty unless recording is on. */
  printed(): string;
  /**
   * The own fields of an object that one of the program's classes constructed, in the program's order and within
   * `fieldLimits`. It leaves out fields that hold the object itself, anything in `handed`, or a part of that, such as an
   * environment's `disk`. Call it only between the program's steps, while listening. It runs none of the program's code, changes nothing
   * and never throws. Undefined if the object cannot be read, as after its process has died.
   */
  fieldsOf?(holder: object, handed: readonly object[]): OwnField[] | undefined;
  /**
   * Notes for a failing verdict how a value that the program has just passed will arrive changed. Call it within the
   * program's call, in an execution that a learner will see.
   */
  noteChange?(message: string): void;
  /** Empties the console output that a run has kept so far. */
  discardOutput?(): void;
  /** Restarts the virtual Math.random and Date for a schedule, so that no schedule depends on the one before it. */
  reseed(seed: number): void;
  /** Tells the sandbox of this many more events, which earn the program CPU time. */
  earn?(events: number): void;
  /** The judge's records of an execution are not the program's memory, so the sandbox must know their size. */
  records?:
    | {
        note(bytes: number): void;
        /** Whether that size decides the job's limits, and so must be exact. */
        hasBudget: boolean;
      }
    | undefined;
}

/** A violation whose line, column and `within` are those of the generated module: see `Program.locate`. */
export type LocatedViolation = Violation & { column?: number; cause?: Cause & { column?: number } };
/** Inside the sandbox, a trace's `lines` are those of the generated module too. */
export type LocatedLine = ActingLine & { column?: number };
/** A remark whose line and column are those of the generated module. */
export type LocatedRemark = Remark & { column?: number };

/** A session's findings. The judge built every part of it, never the program. */
export type SessionResult = Tally &
  Staged & {
    /** The suite's evidence for the static checks. */
    texts?: Record<string, string>;
  } & (
    | {
        kind: 'explored';
        violations: LocatedViolation[];
        sample: Trace;
        bonus: string[];
        rules?: RuleResult[];
        cost?: Cost | undefined;
        budgets?: BudgetUse[] | undefined;
      }
    | Crash
  );

export type RunResult = Staged &
  (
    | {
        kind: 'ran';
        trace: Trace;
        summary?: RunSummary;
        pairs?: [number, number][];
        complaints: string[];
        budgets?: BudgetUse[] | undefined;
      }
    | Crash
  );

/** What a session plays. */
export interface Exploration {
  schedules: number;
  /** Whether a budget of events may end the session sooner. It does unless a request names a number of schedules. */
  budgeted?: boolean;
  replay?: Replay;
  /** The session plays a pass's schedules whatever they break, and only counts its `hits`, up to this many. */
  hitsMax?: number | undefined;
}

export type KeepResult = (provisional: SessionResult) => Generator<void, void>;

/** The default export of a kata's `suite/index.ts`, made by the kit's `defineSuite`. */
export interface Suite {
  /** The contract's exports by name. */
  exports: Record<string, ExportKind>;
  /** Ids of the rules, excluding bonuses. */
  rules: readonly string[];
  /** Names the contract's replacements for platform globals, keyed by purpose, such as 'to wait'. */
  instead?: Readonly<Record<string, string>>;
  /** The remark for a failed submission that uses promises although the contract has none. */
  promises?: string;
  /** Whether the suite asks `Program.escaped` after each of its steps. */
  hearsRejections?: boolean;
  /**
   * Forgets everything about the last submission. Only a suite that has this judges in a warm isolate. It must pass
   * every object that it gives the program through `handOver`, and so cannot give it promises.
   */
  reset?: (() => void) | undefined;
  /** A folder kata's suite gets the line to its author's code here, before anything is played. */
  link?(ask: (question: string) => string): void;
  /**
   * Opens a session. The program does not run until `explore`. `effort` multiplies the work spent on shrinking, for
   * measuring how short counterexamples can get; the default is 1.
   *
   * With `replay`, the session plays that one schedule and shrinks nothing. If the suite cannot read the schedule, this
   * throws an Error whose message starts with `Cannot replay: `.
   *
   * Once the program has failed, the session gives `keep` a provisional result, which stands if the job ends abruptly.
   * It gives another if an earlier stage breaks, and when it has finished exploring.
   */
  open(
    program: Program,
    options: Exploration & { seed: number; effort?: number; keep?: KeepResult | undefined },
  ): JudgeSession;
  /** Executes the visible scenario once. Throws if the submission must be awaited. */
  run(program: Program, options: { seed: number }): RunResult;
  /** As `run`, in steps. */
  running?(program: Program, options: { seed: number }): Generator<void, RunResult>;
}

/**
 * The default export of a kata's `world/index.ts`, or of a part's `world/parts/PART.ts`, made by the kit's
 * `defineWorld`. It is all that Run needs, and it is public: it imports nothing of a suite.
 */
export type KataWorld = Pick<Suite, 'exports' | 'instead' | 'promises' | 'hearsRejections' | 'run' | 'running'>;

/** A session's progress. */
export interface Explored {
  /** Total schedules explored. */
  schedules: number;
  /** An estimate of how many a pass will have explored, if its budget decides that. */
  planned?: number | undefined;
  /** How many rules they broke, excluding bonuses. */
  broken: number;
  /** With `hitsMax`: how many of them crashed or broke a required rule. */
  hits?: number | undefined;
  /** Nothing is left to explore. */
  finished: boolean;
}

/**
 * If a submission returns promises, its microtasks must run between steps, and code inside an isolate cannot trigger
 * them. The stepwise methods yield at those points, and the caller calls `next` again from outside the isolate.
 */
export interface JudgeSession {
  /** Explores up to `count` further schedules. */
  explore(count: number): Explored;
  /** Shrinks the failing schedules and returns the findings. */
  conclude(): SessionResult;
  /** As `explore`, in steps. */
  exploring?(count: number): Generator<void, Explored>;
  /** As `conclude`, in steps. */
  concluding?(): Generator<void, SessionResult>;
  /** After the conclusion: plays at most one more step's check, so that the caller knows which one never returned. */
  checking?(): Generator<void, CheckedSteps>;
  /** After the checks: finds the sample of the last step that passed. */
  sampling?(): Generator<void, Trace | undefined>;
}
