/**
 * Lends instances that look newly started. A new one costs milliseconds and a verdict has thousands of lives, so each
 * is used again: its memory and its globals are restored from a snapshot, which holds none of the learner's work.
 */
import { Instance, type Shared } from './instance.ts';

export interface Instances {
  take(): Instance;
  giveBack(instance: Instance): void;
  /** Whether a life has changed memory that is never restored. Only a fault in Go's compiler would let it. */
  areTainted(): boolean;
}

const wasmPageBytes = 65_536;
const runBytes = 4_096;

/** A stretch of the snapshot. Most of it is zero, and stays so. */
interface Run {
  from: number;
  to: number;
  isZero: boolean;
}

export function startInstances(shared: Shared): Instances {
  const first = new Instance(shared);
  first.exports._initialize();
  const [writable, extentAt, ...words] = first.ask(first.exports.layout) as [number, number, ...string[]];
  shared.reader.words = words;
  shared.writer.learn(words);

  const snapshot = first.views().bytes.slice();
  const halves = new Int32Array(snapshot.buffer);
  const globals = first.globals.map(({ value }) => value as unknown);
  const restoredFrom = writable - (writable % runBytes);
  const runs = runsOf(halves, restoredFrom).map((run) => ({ ...run, part: snapshot.subarray(run.from, run.to) }));
  const all = [first];
  const idle = [first];

  const create = (): Instance => {
    const instance = new Instance(shared);
    instance.exports.memory.grow((snapshot.length - instance.views().bytes.length) / wasmPageBytes);
    instance.views().bytes.set(snapshot.subarray(0, restoredFrom));
    all.push(instance);
    return instance;
  };
  const restore = (instance: Instance): Instance => {
    const { bytes, halves: own } = instance.views();
    // Memory cannot shrink. What the last life grew is cleared, and Go's runtime treats it as not grown yet.
    bytes.fill(0, snapshot.length, own[extentAt >>> 2]);
    for (const { from, to, isZero, part } of runs)
      if (isZero) instance.clear(from, to);
      else bytes.set(part, from);
    return instance;
  };
  const isTainted = (instance: Instance): boolean => {
    const own = instance.views().halves;
    for (let at = 0; at < restoredFrom / 4; at++) if (own[at] !== halves[at]) return true;
    return false;
  };
  return {
    take() {
      const instance = restore(idle.pop() ?? create());
      for (let index = 0; index < globals.length; index++) instance.globals[index]!.value = globals[index];
      return instance;
    },
    giveBack(instance) {
      instance.retire();
      idle.push(instance);
    },
    areTainted: () => all.some(isTainted),
  };
}

function runsOf(halves: Int32Array, start: number): Run[] {
  const runs: Run[] = [];
  for (let from = start; from < halves.byteLength; from += runBytes) {
    let isZero = true;
    for (let at = from / 4; isZero && at < (from + runBytes) / 4; at++) isZero = halves[at] === 0;
    const last = runs.at(-1);
    if (last?.isZero === isZero) last.to += runBytes;
    else runs.push({ from, to: from + runBytes, isZero });
  }
  return runs;
}
