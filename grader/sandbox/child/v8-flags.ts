/**
 * Things that V8 offers only through flags. Flags apply to the whole process, so each is set for one step in which no
 * submission runs.
 */
import { setFlagsFromString } from 'node:v8';
import ivm from 'isolated-vm';
import { mismatch } from '#contract/installation/insides.ts';
import { stackKib } from '../limits.ts';

const heapSizes = (nurseryMib: number, oldMib: number): string =>
  `--min-semi-space-size=${nurseryMib} --max-semi-space-size=${nurseryMib} --initial-old-space-size=${oldMib}`;

/**
 * An isolate that collects garbage less often. Its nursery takes twice `nurseryMib` of the process's memory. Its first
 * full collection waits for `oldMib`, where 0 leaves that to V8.
 */
export function roomyIsolate(memoryLimit: number, nurseryMib: number, oldMib = 0): ivm.Isolate {
  return withFlags(heapSizes(nurseryMib, oldMib), heapSizes(0, 0), () => new ivm.Isolate({ memoryLimit }));
}

/** Just under 2 GiB, beyond which V8's arithmetic overflows. */
const widestStackKib = 2_000_000;

/** It runs only `creating`, and no submission can reach it. */
let creator: ivm.Context | undefined;

const creating = `const isDone = new Int32Array($2);
  try {
    return new $0.Isolate({ memoryLimit: $1 });
  } finally {
    Atomics.store(isDone, 0, 1);
    Atomics.notify(isDone, 0);
  }`;
/** Creating takes a millisecond. An isolate made after this would only be slower. */
const creatingMsMax = 10_000;

/**
 * A roomy isolate for Python or Go, in which V8's optimiser does its whole work. That saves 3 % to 7 % of a verdict.
 *
 * The optimiser keeps the stack limit of the thread that created the isolate, and inlines almost no call while its stack
 * is below that. isolated-vm's threads all lie far below the main one. So one of them creates this isolate, with a limit
 * below the others too. Running code gets its thread's own limit, because isolated-vm then discards the creator's.
 *
 * The optimiser is left without its check for deep recursion, so this isolate must never run a learner's JavaScript.
 */
export async function hostingIsolate(memoryLimit: number, nurseryMib: number, oldMib: number): Promise<ivm.Isolate> {
  // There, an idle isolate that collected its garbage meanwhile would keep the wide limit.
  if (process.platform === 'win32') return roomyIsolate(memoryLimit, nurseryMib, oldMib);
  creator ??= new ivm.Isolate({ memoryLimit: 8 }).createContextSync();
  const isDone = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const given = [ivm, memoryLimit, new ivm.ExternalCopy(isDone.buffer).copyInto({ release: true })];
  const during = `${heapSizes(nurseryMib, oldMib)} --stack-size=${widestStackKib}`;
  return withFlags(during, `${heapSizes(0, 0)} --stack-size=${stackKib}`, () => {
    const made = creator!.evalClosure(creating, given) as Promise<ivm.Isolate>;
    // An isolate that this thread entered meanwhile would keep the wide limit, and a recursion would crash the process.
    Atomics.wait(isDone, 0, 0, creatingMsMax);
    return made;
  });
}

/**
 * Isolate-wide switches that guard V8's fast paths. Once a program has broken one, it stays broken for every context.
 */
const protectors = [
  'ArraySpecies',
  'ArrayIterator',
  'MapIterator',
  'SetIterator',
  'StringIterator',
  'NoElements',
  'IsConcatSpreadable',
  'RegExpSpecies',
  'PromiseSpecies',
];

/**
 * Asks the engine itself: a source can break a protector without naming anything suspicious. Throws if V8 cannot
 * answer; the pool then judges in a fresh isolate.
 */
export function protectorsHold(context: ivm.Context, names: readonly string[] = protectors): boolean {
  const allIntact = names.map((name) => `%${name}Protector()`).join('&&');
  try {
    return withFlags('--allow-natives-syntax', '--no-allow-natives-syntax', () => context.evalSync(allIntact) === true);
  } catch (cause) {
    throw new Error(mismatch('V8', 'a native function for each protector', `“${String(cause)}”`), { cause });
  }
}

function withFlags<T>(during: string, after: string, action: () => T): T {
  setFlagsFromString(during);
  try {
    return action();
  } finally {
    setFlagsFromString(after);
  }
}
