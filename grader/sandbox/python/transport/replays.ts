/**
 * The second wall between nodes, behind the guard. It records the lives of a few executions, and later replays each
 * life alone, in memory that no other life has touched. A life that then makes other calls has learnt something
 * outside its events.
 *
 * It notices only sharing that changes a life's calls, but nothing else covers the guard's known gaps. A node can sense
 * the heap through the keys of deepcopy's memo, evictions from re's cache or the hash of a NaN. And a module that is
 * lent again can hide a few bits, such as those in the registry of a learner's own abstract class.
 */
import type { Frame, Listener } from '#contract/judge/program-protocol.ts';
import { mixed } from './digest.ts';
import type { Interpreter } from './interpreter.ts';
import { RecordedLife } from './recorded-life.ts';

/** Returns the listener to use for one of a life's events. */
export type Recorder = (event: Frame, listener: Listener) => Listener;

/** Together the records stay within this, which is a small part of the judge's budget for records. */
export const recordedBytesMax = 24 * 2 ** 20;
/** Making room sorts all lives, so it makes enough to last. */
const trimmedBytesMax = recordedBytesMax - 2 * 2 ** 20;

/** A kata may have a single execution with a large cluster, which chance would seldom pick. */
const executionsPerSizeMin = 3;

interface Execution {
  /** Known once the execution's first life has begun. */
  clusterSize?: number;
  /** From 0 to 1. It decides whether the execution is recorded. */
  draw: number;
  lives: RecordedLife[];
}

const notRecording: Recorder = (_, listener) => listener;

/**
 * Replays `count` executions, and further ones for the sizes of cluster that those miss. The program cannot tell which:
 * of one size, each is as likely as any other.
 */
export class Replays {
  readonly #count: number;
  readonly #overall: Reservoir;
  readonly #bySize = new Map<number, Reservoir>();
  #executions = 0;
  #running: Execution | undefined;
  #isRecording = false;
  /** Between two counts it may be too high, because an execution that is replaced frees its records. */
  #bytes = 0;

  constructor(count: number) {
    this.#count = count;
    this.#overall = new Reservoir(count);
  }

  get bytes(): number {
    return Math.min(this.#bytes, recordedBytesMax);
  }

  /** Another execution begins. */
  begin(seed: number): void {
    const draw = (Math.imul(seed ^ ++this.#executions, 0x9e3779b1) >>> 0) / 2 ** 32;
    this.#running = { draw, lives: [] };
    this.#isRecording = this.#overall.offer(this.#running);
  }

  /** A life begins. */
  open(life: number, clusterSize: number): Recorder {
    const execution = this.#running;
    if (!execution) return notRecording;
    if (execution.clusterSize === undefined) {
      execution.clusterSize = clusterSize;
      if (this.#reservoirFor(clusterSize).offer(execution)) this.#isRecording = true;
    }
    if (!this.#isRecording) return notRecording;
    const key = mixed(mixed(execution.draw * 2 ** 32, life), 0);
    // No life may push all others out. So a life can outlast its record by long messages, as it can by many events.
    const recorded = new RecordedLife(life, key, recordedBytesMax / 2, (bytes) => {
      if ((this.#bytes += bytes) > recordedBytesMax) this.#makeRoom();
    });
    execution.lives.push(recorded);
    return (event, listener) => recorded.record(event, listener);
  }

  /** Whether any life behaves differently alone. `prepare` is called before each, and must reset the interpreter. */
  differ(interpreter: Interpreter, prepare: () => void): boolean {
    const chosen = new Set(this.#overall.kept);
    const wholeCount = (size: number): number =>
      [...chosen].filter(({ clusterSize, lives }) => clusterSize === size && lives.every(isHeld)).length;
    for (const [size, { kept }] of this.#bySize)
      for (const execution of kept) if (wholeCount(size) < executionsPerSizeMin) chosen.add(execution);
    return [...chosen]
      .flatMap(({ lives }) => lives.filter(isHeld))
      .some((recorded) => {
        prepare();
        return recorded.differs(interpreter);
      });
  }

  #reservoirFor(clusterSize: number): Reservoir {
    if (!this.#bySize.has(clusterSize))
      this.#bySize.set(clusterSize, new Reservoir(Math.min(this.#count, executionsPerSizeMin)));
    return this.#bySize.get(clusterSize)!;
  }

  /**
   * Drops random lives, from the size of cluster that holds the most. If all records were cut short instead, or the
   * largest were dropped, a single long message would let a life escape the check.
   */
  #makeRoom(): void {
    const kept = new Set([this.#overall, ...this.#bySize.values()].flatMap((reservoir) => reservoir.kept));
    const groups = [...Map.groupBy(kept, ({ clusterSize }) => clusterSize).values()].map((executions) => {
      const lives = executions.flatMap((one) => one.lives.filter(isHeld));
      return { lives: lives.sort((one, other) => one.key - other.key), bytes: sum(lives) };
    });
    const removed: RecordedLife[] = [];
    while ((this.#bytes = sum(groups)) > trimmedBytesMax) {
      const heaviest = groups.reduce((one, other) => (other.bytes > one.bytes ? other : one));
      const life = heaviest.lives.pop()!;
      heaviest.bytes -= life.bytes;
      removed.push(life);
    }
    // If the last was large, it has left room for the small ones before it.
    for (const life of removed.reverse()) {
      if (this.#bytes + life.bytes <= trimmedBytesMax) this.#bytes += life.bytes;
      else life.forget();
    }
  }
}

const isHeld = ({ bytes }: RecordedLife): boolean => bytes > 0;
const sum = (parts: readonly { bytes: number }[]): number => parts.reduce((total, { bytes }) => total + bytes, 0);

/** Keeps `count` of the executions that it is offered, each as likely as any other. */
class Reservoir {
  readonly kept: Execution[] = [];
  readonly #count: number;
  #offered = 0;

  constructor(count: number) {
    this.#count = count;
  }

  /** Returns whether it keeps this one for now. */
  offer(execution: Execution): boolean {
    const place = ++this.#offered <= this.#count ? this.#offered - 1 : Math.floor(execution.draw * this.#offered);
    if (place < this.#count) this.kept[place] = execution;
    return place < this.#count;
  }
}
