/** Finds each kata's memory image, and builds those that are missing. They are named by their inputs' hash. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { access, chmod, constants, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { requireCheckedVersion } from '#contract/installation/insides.ts';
import type { PythonKata } from '#contract/judge/judged-kata.ts';
import { isIntact } from '../../checksum.ts';
import { commonInputs, type Order, pyodideVersion, readKata } from './inputs.ts';

/** Inside the sandbox's own folder, which its processes may read. Git ignores it. */
const folder = join(dirname(import.meta.dirname), 'generated');

export interface ImageFiles {
  module: string;
  image: string;
  /** Changes with the interpreter, the runtime, the contract and the driver. */
  hash: string;
}

const hashOf = (texts: readonly string[]): string =>
  createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 12);

/** Where a kata's image is, or will be once it is built. */
export function imageFilesOf(kata: PythonKata): ImageFiles {
  const common = commonInputs();
  const hash = hashOf([...common, ...readKata(kata)]);
  return {
    module: join(folder, `python.${hashOf(common)}.wasm`),
    image: join(folder, `${kata.module}.${hash}.image`),
    hash,
  };
}

/**
 * Builds the missing and the damaged images in one go, which takes a few seconds. Calls `building` first, if there are
 * any. Otherwise it writes nothing, so the code may be read-only. An error's message is for the operator.
 */
export async function ensureImages(
  katas: readonly PythonKata[],
  building?: () => void,
  signal?: AbortSignal,
): Promise<void> {
  // Katas in folders share one image.
  const missing = [...new Map(katas.map(({ own: _, ...kata }) => [kata.module, kata])).values()]
    .map((kata) => ({ kata, ...imageFilesOf(kata) }))
    .filter(({ module, image }) => ![module, image].every((file) => existsSync(file) && isIntact(readFileSync(file))));
  if (missing.length === 0) return;
  // The guard patches private parts of this CPython's library, so another version might run, but not safely.
  requireCheckedVersion('pyodide', pyodideVersion());
  building?.();
  const order: Order = {
    module: missing[0]!.module,
    images: missing.map(({ kata, image }) => ({ kata, file: image })),
  };
  await requireFolder();
  // The sandbox's processes run as another user.
  await chmod(folder, 0o755);
  await build(order, signal);
}

async function requireFolder(): Promise<void> {
  try {
    await mkdir(folder, { recursive: true });
    await access(folder, constants.W_OK);
  } catch (cause) {
    const advice = 'Run “npm run build” once, as the user who owns the code.';
    throw new Error(`Python’s memory images are missing, and ${folder} is not writable. ${advice}`, { cause });
  }
}

async function build(order: Order, signal: AbortSignal | undefined): Promise<void> {
  const builder = join(import.meta.dirname, 'build-images.ts');
  // Optimising the interpreter would take longer than it runs here.
  const args = ['--liftoff-only', '--no-warnings', builder];
  const building = promisify(execFile)(process.execPath, args, { signal });
  // The contracts could exceed the limit on an argument. If the builder dies before it has read them, its exit says why.
  building.child.stdin!.on('error', () => {}).end(JSON.stringify(order));
  // A worker that is stopped while it warms up must leave nothing running.
  const stop = (): void => void building.child.kill();
  process.once('exit', stop);
  try {
    await building;
  } catch (cause) {
    const { stderr, signal: killedBy, code } = cause as { stderr?: string; signal?: string; code?: unknown };
    const reason =
      stderr?.trim() || `it ended with ${killedBy ?? String(code)}. Check that there is enough free memory.`;
    throw new Error(`The builder of Python’s memory images failed: ${reason}`, { cause });
  } finally {
    process.off('exit', stop);
  }
}
