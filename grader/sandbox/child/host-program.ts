/** Opens a hosted program's transport inside an isolate. */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import ivm from 'isolated-vm';
import type { Limits } from '../limits.ts';
import type { Program } from '../program.ts';

/** By file. Isolates share a module's machine code, so only the first pays for compiling and optimising it. */
const modules = new Map<string, ivm.ExternalCopy>();
const images = new Map<string, ivm.ExternalCopy>();

/** Returns the transport. It gets a context of its own, because the judge's realm has no WebAssembly. */
export async function hostProgram(
  isolate: ivm.Isolate,
  { transport, module, image, source }: Program & { kind: 'hosted' },
  limits: Limits,
): Promise<ivm.Reference> {
  if (!modules.has(module)) modules.set(module, new ivm.ExternalCopy(new WebAssembly.Module(readFileSync(module))));
  if (!images.has(image)) images.set(image, new ivm.ExternalCopy(readShared(image)));
  const context = await isolate.createContext();
  const script = await isolate.compileScript(
    `(module, image, rest) => (${transport})({ module, image, ...JSON.parse(rest) })`,
    { filename: 'judge' },
  );
  const open = (await script.run(context, { reference: true })) as ivm.Reference<(...parts: unknown[]) => object>;
  const parts = [modules.get(module)!.copyInto(), images.get(image)!.copyInto(), JSON.stringify({ source, limits })];
  return open.apply(undefined, parts, { result: { reference: true } });
}

/** Only the transport holds this memory, and it only reads it. */
function readShared(file: string): SharedArrayBuffer {
  const handle = openSync(file, 'r');
  try {
    const bytes = new Uint8Array(new SharedArrayBuffer(fstatSync(handle).size));
    if (readSync(handle, bytes) < bytes.length) throw new Error(`${file} was not read whole`);
    return bytes.buffer;
  } finally {
    closeSync(handle);
  }
}
