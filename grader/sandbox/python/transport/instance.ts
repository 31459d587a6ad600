/**
 * Instantiates CPython's WebAssembly module without Pyodide's JavaScript. Of its hundreds of imports only the given
 * ones and a few constants work. Every other stops the interpreter.
 */
import { calendarImports } from './calendar.ts';

/** The exports that the engine uses. image/slim-module.ts removes all others. */
export const keptExports = [
  'memory',
  '__indirect_function_table',
  'PyObject_CallNoArgs',
  'sbrk',
  'PyErr_Clear',
  'PyUnicode_AsUTF8',
  'Py_EMSCRIPTEN_SIGNAL_HANDLING',
] as const;

export interface Exports {
  memory: WebAssembly.Memory;
  __indirect_function_table: WebAssembly.Table;
  PyObject_CallNoArgs(callable: number): number;
  sbrk(more: 0): number;
  PyErr_Clear(): void;
  PyUnicode_AsUTF8(text: number): number;
  Py_EMSCRIPTEN_SIGNAL_HANDLING: WebAssembly.Global;
}

export type Imports = Record<string, (...parameters: never[]) => unknown>;

const pageBytes = 65_536;
export const noSuchFile = -44;

const { Global, Instance, Module } = WebAssembly;

/**
 * `trampoline` is Pyodide's small module through which CPython calls C functions. It becomes the function table's last
 * entry. `outOfMemory` is called if the heap would grow beyond `bytesMax`.
 */
export function instantiate(
  modules: { python: WebAssembly.Module; trampoline: Uint8Array<ArrayBuffer> },
  heap: { bytesMax: number; outOfMemory: () => void },
  given: Imports,
): Exports {
  const working: Imports = {
    emscripten_get_heap_max: () => heap.bytesMax,
    emscripten_resize_heap(wanted: number) {
      const { memory } = exports;
      if (wanted >>> 0 > heap.bytesMax) {
        heap.outOfMemory();
        return 0;
      }
      const roomy = Math.min(heap.bytesMax, (wanted >>> 0) + 64 * pageBytes);
      memory.grow(Math.ceil((roomy - memory.buffer.byteLength) / pageBytes));
      return 1;
    },
    // Time stands still, and the system's randomness is all zeros. The judge passes in its own.
    emscripten_date_now: () => 0,
    emscripten_get_now: () => 0,
    clock_time_get: (_clock: number, _precision: bigint, to: number) => zero(to, 8),
    random_get: (to: number, length: number) => zero(to, length),
    __syscall_openat: () => noSuchFile,
    __syscall_stat64: () => noSuchFile,
    ...calendarImports(() => exports.memory.buffer),
    ...given,
  };
  const zero = (at: number, length: number): 0 => {
    new Uint8Array(exports.memory.buffer).fill(0, at, at + length);
    return 0;
  };
  const unlinked = new Global({ value: 'i32', mutable: true }, 0);
  const imports: Record<string, WebAssembly.ModuleImports> = {};
  for (const { module, name, kind } of Module.imports(modules.python))
    (imports[module] ??= {})[name] = kind === 'global' ? unlinked : (working[name] ?? trap(name));
  const exports = new Instance(modules.python, imports).exports as unknown as Exports;

  const { memory, __indirect_function_table: table } = exports;
  const trampoline = new Instance(new Module(modules.trampoline), {
    env: { memory, __indirect_function_table: table },
  });
  table.set(table.grow(1), trampoline.exports['trampoline_call']);
  return exports;
}

const trap = (name: string) => (): never => {
  throw new Error(`The interpreter called ${name}`);
};
