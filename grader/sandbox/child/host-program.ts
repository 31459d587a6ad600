/** Opens a hosted program's transport inside an isolate. */
import { readFileSync } from 'node:fs';
import ivm from 'isolated-vm';
import { isIntact } from '../checksum.ts';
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
  if (!modules.has(module)) modules.set(module, new ivm.ExternalCopy(new WebAssembly.Module(readIntact(module))));
  if (!images.has(image)) images.set(image, new ivm.ExternalCopy(shared(readIntact(image))));
  const context = await isolate.createContext();
  const script = await isolate.compileScript(
    `(module, image, rest) => (${transport})({ module, image, ...JSON.parse(rest) })`,
    { filename: 'judge' },
  );
  const open = (await script.run(context, { reference: true })) as ivm.Reference<(...parts: unknown[]) => object>;
  const parts = [modules.get(module)!.copyInto(), images.get(image)!.copyInto(), JSON.stringify({ source, limits })];
  return open.apply(undefined, parts, { result: { reference: true } });
}

function readIntact(file: string): Buffer<ArrayBuffer> {
  const bytes = readFileSync(file);
  if (!isIntact(bytes)) throw new Error(`${file} is damaged. Restart the judge, which builds it again.`);
  return bytes;
}

/** Only the transport holds this memory, and it only reads it. */
function shared(bytes: Uint8Array): SharedArrayBuffer {
  const buffer = new SharedArrayBuffer(bytes.length);
  new Uint8Array(buffer).set(bytes);
  return buffer;
}
