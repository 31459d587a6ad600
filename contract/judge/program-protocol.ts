/**
 * The program protocol (docs/reference/protocol.md): how the judge talks to a program that is not JavaScript. A kata's
 * facade knows no language, an engine's transport knows no kata, and this file is all that they share.
 */
import type { Blocked, ExportKind, Program, LocatedRemark, Missed, OwnField } from './judge-session.ts';

/** A symbol stands for a value that no frame can carry: see `foreignValue`. */
export type Value = number | string | boolean | null | symbol | readonly Value[];

/** An event or a call: its name, then its arguments. A call's arguments are hostile. */
export type Frame = readonly Value[];

/** Handles one of the program's calls. Returns the answer, if that call has one. */
export type Listener = (call: Frame) => Value | undefined;

/** The line to one life: one process of the learner's, with a module instance of its own. */
export interface Channel {
  /** Sends an event, and passes the program's calls to the listener until the event ends. Rethrows its errors. */
  turn(event: Frame): void;
  /**
   * Where a watched life is stuck, if it seems to be. Runs none of the learner's code. Ask after its first events too,
   * so that the engine learns where it idles.
   */
  blocked?(): Blocked | undefined;
  /**
   * Between events: see `Program.fieldsOf`, except that this may throw. `object` counts the life's objects from 0. It is
   * no frame of the protocol, so only an engine has it.
   */
  fields?(object: number): OwnField[] | undefined;
  /**
   * The line that last set a timer in this event of a watched life. Only for an engine whose timers share one of the
   * judge's, and whose `line` before a `setTimer` therefore names the code that will wake.
   */
  timerLine?(): number | undefined;
  close(): void;
}

/** A request's handler that has waited this long in one place is stuck, because every call ends sooner. */
export const stuckAfterMs = 120_000;

/** Undefined unless a hostile value can be a line's number. */
export const lineIn = (value: Value | undefined): number | undefined =>
  Number.isSafeInteger(value) && (value as number) > 0 ? (value as number) : undefined;

/** Why a source cannot be judged. Line and column are the learner's, from 1. */
export interface Refusal {
  kind: 'refused';
  reason: 'syntax' | 'import' | 'missing-export';
  message: string;
  line?: number;
  column?: number;
}

/** What ends the whole job, even if the program or the suite carried on. */
export type Collapse = { kind: 'exhausted'; resource: 'memory'; limit: number } | { kind: 'crashed'; error: string };

export interface Transport {
  /** Whether its channels have `fields`. Otherwise nothing is played again for them. */
  readonly readsFields?: true;
  /** Compiles the program and checks that it defines `exports`. Called once, first. */
  load(exports: Readonly<Record<string, ExportKind>>): Refusal | undefined;
  /** What the source or a watched life showed that may explain a failure. Called once, at the end. */
  remarks?(): LocatedRemark[];
  /** What the lives have found missing since `restart`. */
  missed?(): Missed[];
  /** `clusterSize` counts the nodes of the life's cluster, if its environment lists peers. */
  open(listener: Listener, clusterSize?: number): Channel;
  /** Ends every life, because another execution begins. */
  restart(seed: number): void;
  collapse(): Collapse | undefined;
  /**
   * Called last, after a pass. Says in a sentence if lives have affected one another outside the protocol. Each call of
   * `onProgress` grants the search the CPU time of another execution.
   */
  findSharing(onProgress: () => void): string | undefined;
  /** The memory that it keeps for `findSharing`, which is not the program's. */
  recordedBytes?(): number;
}

/** The default export of a kata's `facade/index.ts`, made by `defineFacade`. */
export interface Facade {
  /**
   * `realm` supplies the console and the seeded randomness. `watchAll` asks for lines and output in every execution.
   */
  programOf(transport: Transport, realm: Program, watchAll: boolean): Program;
}

const foreignMark = 'foreign value: ';
const descriptionUnitsMax = 80;

/**
 * Stands for a value of the wrong type, described in its own language's words: "a dict". It is a symbol so that it
 * fails every check of a suite's, whose rules then say what is wrong.
 */
export const foreignValue = (description: string): symbol => Symbol(foreignMark + description);

/** Undefined unless `foreignValue` made the symbol. */
export const descriptionOf = ({ description }: symbol): string | undefined =>
  description?.startsWith(foreignMark)
    ? description.slice(foreignMark.length).slice(0, descriptionUnitsMax)
    : undefined;

const jsonMark = 'wrong type';

/** JSON drops a symbol. For a suite that keeps arguments as JSON, a facade passes this list, which fails alike. */
export const foreignInJson = (description: string): [string, string] => [jsonMark, description];

/** Undefined for any other list. */
export const descriptionInJson = ([first, description]: readonly unknown[]): string | undefined =>
  first === jsonMark && typeof description === 'string' ? description.slice(0, descriptionUnitsMax) : undefined;
