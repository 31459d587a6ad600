/**
 * Builds memory images. It runs as a process of its own, because it blocks for seconds: see images.ts. No learner's
 * code ever runs here.
 */
import { chmodSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { withChecksum } from '../../checksum.ts';
import type { ImageHead } from '../transport/image.ts';
import { type Exports, instantiate } from '../transport/instance.ts';
import { bootSystem } from './boot-system.ts';
import { type Order, pyodideFile, readKata, readRuntime } from './inputs.ts';
import { freezeClass, trampolineIn } from './insides.ts';
import { alignment, fillHoles, type Heap, regionsAround } from './regions.ts';
import { slimModule } from './slim-module.ts';

interface BootExports extends Exports, Heap {
  __wasm_call_ctors(): void;
  free(address: number): void;
  Py_InitializeEx(signals: 0): void;
  PyRun_SimpleString(text: number): number;
  PyByteArray_AsString(object: number): number;
  PyByteArray_Size(object: number): number;
  PyThreadState_Get(): number;
  PyType_GetFlags(kind: number): number;
  PyUnstable_ThreadState_SetStackProtection(thread: number, start: number, bytes: number): number;
  __stack_low: WebAssembly.Global;
  __stack_high: WebAssembly.Global;
  _PyRuntime: WebAssembly.Global;
  _PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET: WebAssembly.Global;
}

/**
 * The C stack that the judged interpreter may use. V8's own stack must outlast it, or the depth of a RecursionError
 * would depend on which functions V8 has optimised. It allows about 500 calls that pass through C.
 */
const stackBytes = 256 * 1_024;

const order = (await json(process.stdin)) as Order;
const moduleBytes = readFileSync(pyodideFile('pyodide.asm.wasm'));
const trampoline = trampolineIn(readFileSync(pyodideFile('pyodide.asm.mjs'), 'utf8'));

let printed = '';
const memory = (): Buffer => Buffer.from(python.memory.buffer);
const python = instantiate(
  { python: new WebAssembly.Module(moduleBytes), trampoline },
  { bytesMax: 2 ** 28, outOfMemory: () => undefined },
  bootSystem(memory, readFileSync(pyodideFile('python_stdlib.zip')), (text) => (printed += text)),
) as BootExports;

/** Returns what the code printed. */
function run(code: string): string {
  const at = python.malloc(Buffer.byteLength(code) + 1);
  memory().write(`${code}\0`, at);
  printed = '';
  if (python.PyRun_SimpleString(at) !== 0) throw new Error(`Python failed:\n${printed}`);
  python.free(at);
  return printed;
}

/** Writes a whole file or none, because another process may be building the same one. */
function write(file: string, bytes: Uint8Array): void {
  const draft = `${file}.${process.pid}.tmp`;
  writeFileSync(draft, withChecksum(bytes));
  // The sandbox's processes run as another user.
  chmodSync(draft, 0o644);
  renameSync(draft, file);
}

/** What `load_kata` prints. */
type Sealed = Pick<ImageHead, 'addresses' | 'events'> & { inbox: number; classes: number[] };

function imageOf({ addresses, events, ...found }: Sealed): Buffer {
  for (const kind of found.classes) freezeClass(memory(), kind, python.PyType_GetFlags(kind));
  const stackStart = (python.__stack_high.value as number) - stackBytes;
  if (python.PyUnstable_ThreadState_SetStackProtection(python.PyThreadState_Get(), stackStart, stackBytes) !== 0)
    throw new Error('Python did not accept the limit for its stack.');
  const inbox = { at: python.PyByteArray_AsString(found.inbox), length: python.PyByteArray_Size(found.inbox) };
  const stackLow = python.__stack_low.value as number;
  const stack = { at: stackLow, length: (python.__stack_high.value as number) - stackLow };
  const regions = regionsAround([stack, inbox, ...fillHoles(python)], python.sbrk(0));
  const head: ImageHead = { addresses, events, inbox, regions, trampoline: [...trampoline] };
  const parts = regions.map(({ at, length }) => memory().subarray(at, at + length));
  const line = JSON.stringify(head);
  const padded = line.padEnd(line.length | (alignment - 1));
  return Buffer.concat([Buffer.from(`${padded}\n`), ...parts]);
}

const trampolineOffset = memory().readUInt32LE(python._PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET.value as number);
memory().writeUInt32LE(
  python.__indirect_function_table.length - 1,
  (python._PyRuntime.value as number) + trampolineOffset,
);
python.__wasm_call_ctors();
try {
  python.Py_InitializeEx(0);
} catch (cause) {
  throw new Error(`Python did not start:\n${printed}`, { cause });
}
const { boot, modules } = readRuntime();
// JSON's strings and objects are also Python's.
run(`${boot}\nload_runtime(${JSON.stringify(modules)})`);

const common = Buffer.from(memory());
for (const { kata, file } of order.images) {
  memory().fill(0).set(common);
  const texts = readKata(kata).map((text) => JSON.stringify(text));
  write(file, imageOf(JSON.parse(run(`load_kata(${texts.join()})`))));
}
write(order.module, slimModule(moduleBytes));
