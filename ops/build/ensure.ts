/** Builds a product when its inputs change, without harm to a running site or to another command that builds it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { OperatorError } from '#contract/command/failure.ts';
import { FolderInUse, lockFolder } from '#prisma/embedded/lock.ts';
import { hashInputs } from './input-hash.ts';
import { type ProgressStep, withStep } from './progress.cjs';
import { root } from './root.ts';

export interface Product {
  /** As in "Building the site". */
  doing: string;
  /** A file in the product's folder, which gets the hash of the inputs once the product is complete. */
  stamp: string;
  /** Whole folders, so that a new import cannot escape. package.json says where `#room/…` leads. */
  inputs: string[];
  /**
   * Returns Node's arguments for the tool. If the tool creates `generated` in the empty folder `scratch`, its files then
   * replace the product's.
   */
  prepare(scratch: string): string[];
  /** In addition, the tool gets the hash of the inputs as INPUTS_HASH. */
  env: Record<string, string>;
}

/** Whether the last complete build had today's inputs. */
export function isUpToDate(product: Product): boolean {
  const stamp = resolve(root, product.stamp);
  return fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === hashInputs(root, product.inputs);
}

/**
 * Builds the product unless it is current. On failure, throws an OperatorError with the tool's output. `signal` aborts
 * it.
 */
export async function ensure(product: Product, log: (line: string) => void, signal?: AbortSignal): Promise<void> {
  if (isUpToDate(product)) return;
  await withStep(product.doing, log, async (step) => {
    const folder = workFolderOf(product);
    const unlock = await waitForLock(folder, step, signal);
    try {
      if (!isUpToDate(product)) await build(product, join(folder, 'scratch'), signal);
    } finally {
      unlock();
    }
  });
}

/** Outside the product's own folder, which Next empties. */
export const workFolderOf = ({ stamp }: Product): string =>
  join(root, '.data-build', dirname(stamp).replaceAll('/', '-'));

async function waitForLock(folder: string, step: ProgressStep, signal: AbortSignal | undefined): Promise<() => void> {
  fs.mkdirSync(folder, { recursive: true });
  for (;;) {
    signal?.throwIfAborted();
    try {
      step.detail('');
      return lockFolder(folder);
    } catch (error) {
      if (!(error instanceof FolderInUse)) throw error;
    }
    step.detail('waiting for another command');
    await sleep(200);
  }
}

async function build(product: Product, scratch: string, signal: AbortSignal | undefined): Promise<void> {
  const stamp = resolve(root, product.stamp);
  const hash = hashInputs(root, product.inputs);
  fs.rmSync(stamp, { force: true });
  fs.rmSync(scratch, { recursive: true, force: true });
  fs.mkdirSync(scratch);
  const { code, output } = await runTool(product.prepare(scratch), { ...product.env, INPUTS_HASH: hash }, signal);
  if (code !== 0) throw new OperatorError(`${product.doing.toLowerCase()} failed:\n${output}`);
  fs.mkdirSync(dirname(stamp), { recursive: true });
  const generated = join(scratch, 'generated');
  if (fs.existsSync(generated)) replaceFiles(dirname(stamp), generated);
  fs.writeFileSync(stamp, hash);
}

/** Renames each file into place, so that a running site finds it whole at every moment. */
function replaceFiles(folder: string, source: string): void {
  const files = filesIn(source);
  for (const file of files) {
    fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
    fs.renameSync(join(source, file), join(folder, file));
  }
  // A module that an older version wrote may import a file that is gone, which fails the type check. Subfolders are
  // left alone, because the checks keep their own files there.
  for (const file of fs.globSync('*.ts', { cwd: folder })) if (!files.includes(file)) fs.rmSync(join(folder, file));
}

const filesIn = (folder: string): string[] =>
  fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)));

/** Waits for the tool's end even after an abort, because it may write until then. */
async function runTool(
  args: string[],
  env: Record<string, string>,
  signal: AbortSignal | undefined,
): Promise<{ code: number | null; output: string }> {
  const tool = spawn(process.execPath, args, {
    cwd: root,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [tool.stdout, tool.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const stop = (): void => void tool.kill();
  signal?.addEventListener('abort', stop);
  const [code] = (await once(tool, 'close').finally(() => signal?.removeEventListener('abort', stop))) as [
    number | null,
  ];
  signal?.throwIfAborted();
  return { code, output };
}
