/**
 * Lends instances that look newly started. A new one costs milliseconds and a verdict has thousands of lives, so each
 * is used again: its memory and its globals are restored from a snapshot, which holds none of the learner's work.
 *
 * A bug in Go's compiler could let a life leave a note: in read-only data, if a later life erases it before the check,
 * or in grown memory, by understating how much it used.
 */
import type { FieldLayout } from './fields.ts';
import { Instance, type Shared } from './instance.ts';
import { pageBytes, type Restore, Snapshot } from './snapshot.ts';

export interface Instances {
  readonly fieldLayout: FieldLayout;
  take(): Instance;
  giveBack(instance: Instance): void;
  /** Whether a life has changed memory that is never restored. Only a fault in Go's compiler would let it. */
  areTainted(): boolean;
}

type Layout = [writable: number, extentAt: number, fields: FieldLayout, ...words: string[]];

/** The linker begins the segment of Go's variables at a multiple of this. */
const segmentBytes = 4_096;

export function startInstances(shared: Shared): Instances {
  const first = new Instance(shared);
  first.exports._initialize();
  const [writable, extentAt, fieldLayout, ...words] = first.ask(first.exports.layout) as Layout;
  shared.reader.words = words;
  shared.writer.learn(words);

  const snapshot = new Snapshot(first.exports.memory);
  const globals = first.globals.map(({ value }) => value as unknown);
  const restoredFrom = writable - (writable % segmentBytes);
  const restorers = new Map<Instance, Restore>([[first, snapshot.restorerOf(first.exports.memory)]]);
  const idle = [first];
  let areTainted = false;

  const create = (): Instance => {
    const instance = new Instance(shared);
    const { memory } = instance.exports;
    memory.grow((snapshot.size - memory.buffer.byteLength) / pageBytes);
    const restore = snapshot.restorerOf(memory);
    restore(0, restoredFrom);
    restorers.set(instance, restore);
    return instance;
  };
  return {
    fieldLayout,
    take() {
      const instance = idle.pop() ?? create();
      const { bytes, halves } = instance.views();
      // Memory cannot shrink. What the last life grew is cleared, and Go's runtime treats it as not grown yet.
      bytes.fill(0, snapshot.size, halves[extentAt >>> 2]);
      restorers.get(instance)!(restoredFrom, snapshot.size);
      for (let index = 0; index < globals.length; index++) instance.globals[index]!.value = globals[index];
      return instance;
    },
    giveBack(instance) {
      instance.retire();
      idle.push(instance);
    },
    areTainted: () => (areTainted ||= restorers.values().some((restore) => restore(0, restoredFrom))),
  };
}
