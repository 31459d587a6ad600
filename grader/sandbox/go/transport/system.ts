/** All that Go's runtime gets of WASI: a console, and constants. There are no files, sockets or clocks. */
import type { Views } from './slots.ts';
import { readText } from './utf8.ts';

export interface Console {
  /** Whether anybody reads the output now. */
  listens(): boolean;
  write(text: string): void;
}

const badDescriptor = 8;
/** Of one write. The judge keeps far less. */
const bytesMax = 16_384;

export function systemFor(module: WebAssembly.Module, memory: () => Views, output: Console): WebAssembly.ModuleImports {
  const none = (count: number, size: number): number => {
    const { halves } = memory();
    return (halves[count >>> 2] = halves[size >>> 2] = 0);
  };
  const working: WebAssembly.ModuleImports = {
    args_sizes_get: none,
    environ_sizes_get: none,
    sched_yield: () => 0,
    // The runtime seeds itself with this before the snapshot. Each life then gets a seed of its own.
    random_get(at: number, size: number) {
      memory().bytes.fill(0x5a, at, at + size);
      return 0;
    },
    // Go writes one part at a time.
    fd_write(_file: number, part: number, _count: number, written: number) {
      const { bytes, halves } = memory();
      const from = halves[part >>> 2]!;
      const length = halves[(part >>> 2) + 1]!;
      halves[written >>> 2] = length;
      if (!output.listens()) return 0;
      output.write(readText(bytes, from, from + Math.min(length, bytesMax)));
      if (length > bytesMax && bytes[from + length - 1] === 0x0a) output.write('\n');
      return 0;
    },
    proc_exit() {
      throw new WebAssembly.RuntimeError('exit');
    },
  };
  const names = WebAssembly.Module.imports(module).map(({ name }) => name);
  return Object.fromEntries(names.map((name) => [name, working[name] ?? (() => badDescriptor)]));
}
