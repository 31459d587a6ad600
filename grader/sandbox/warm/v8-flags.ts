/**
 * Two things that V8 offers only through flags. Flags apply to the whole process, so each is set for one synchronous
 * call.
 */
import { setFlagsFromString } from 'node:v8';
import ivm from 'isolated-vm';

const nurseryMib = 16;

/**
 * An isolate with a large nursery. A fresh isolate keeps the small one, because there it counts against the
 * submission's memory.
 */
export function roomyIsolate(memoryLimit: number): ivm.Isolate {
  const nursery = (mib: number): string => `--min-semi-space-size=${mib} --max-semi-space-size=${mib}`;
  return withFlags(nursery(nurseryMib), nursery(0), () => new ivm.Isolate({ memoryLimit }));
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
const allIntact = protectors.map((name) => `%${name}Protector()`).join('&&');

/** Asks the engine itself: a source can break a protector without naming anything suspicious. */
export const protectorsHold = (context: ivm.Context): boolean =>
  withFlags('--allow-natives-syntax', '--no-allow-natives-syntax', () => context.evalSync(allIntact) === true);

function withFlags<T>(during: string, after: string, action: () => T): T {
  setFlagsFromString(during);
  try {
    return action();
  } finally {
    setFlagsFromString(after);
  }
}
