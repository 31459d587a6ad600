/** Gives the linker's module a maximum memory, and exports its globals so that a snapshot can restore them. */
import { leb } from './leb.ts';

const pagesPerMib = 16;
const sections = { custom: 0, memory: 5, globals: 6, exports: 7 };
const globalKind = 3;

/** Undefined if the program's variables alone need more than `memoryMib`. Throws if this is no module of Go's linker. */
export function capModule(module: Buffer, memoryMib: number): Buffer | undefined {
  let at = 8;
  const number = (): number => {
    let value = 0;
    for (let scale = 1, byte = 128; byte >= 128; scale *= 128) value += ((byte = module.readUInt8(at++)) & 127) * scale;
    return value;
  };
  const parts = [module.subarray(0, at)];
  let globals = 0;
  let isCapped = false;
  while (at < module.length) {
    const id = module.readUInt8(at++);
    const end = number() + at;
    let body = module.subarray(at, end);
    if (id === sections.memory) {
      const count = number();
      number(); // The flags, which say whether a maximum follows.
      const least = number();
      if (least > memoryMib * pagesPerMib) return undefined;
      // The linker adds a MiB for the runtime, and rounds down. Every life would have to restore the unused rest.
      body = Buffer.from([1, 1, ...leb(least - pagesPerMib + 1), ...leb(memoryMib * pagesPerMib)]);
      isCapped = count === 1;
    } else if (id === sections.globals) globals = number();
    else if (id === sections.exports) {
      const count = leb(number() + globals);
      const more = Array.from({ length: globals }, (_, index) => globalExport(index)).flat();
      body = Buffer.concat([Buffer.from(count), module.subarray(at, end), Buffer.from(more)]);
    }
    if (id !== sections.custom) parts.push(Buffer.from([id, ...leb(body.length)]), body);
    at = end;
  }
  if (!isCapped || at !== module.length) throw new Error('Go’s linker wrote no whole module with one memory');
  return Buffer.concat(parts);
}

function globalExport(index: number): number[] {
  const name = Buffer.from(`global${index}`);
  return [...leb(name.length), ...name, globalKind, ...leb(index)];
}
