/**
 * Two things that V8 offers only through flags. Flags apply to the whole process, so each is set for one synchronous
 * call.
 */
import { setFlagsFromString } from 'node:v8';
import ivm from 'isolated-vm';
import { mismatch } from '#contract/installation/insides.ts';

/**
 * An isolate that collects garbage less often. Its nursery takes twice `nurseryMib` of the process's memory. Its first
 * full collection waits for `oldMib`, where 0 leaves that to V8.
 */
export function roomyIsolate(memoryLimit: number, nurseryMib: number, oldMib = 0): ivm.Isolate {
  const sizes = (nursery: number, old: number): string =>
    `--min-semi-space-size=${nursery} --max-semi-space-size=${nursery} --initial-old-space-size=${old}`;
  return withFlags(sizes(nurseryMib, oldMib), sizes(0, 0), () => new ivm.Isolate({ memoryLimit }));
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
