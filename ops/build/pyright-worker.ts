/**
 * basedpyright's worker, without its stubs of third-party packages. No solution may import those, yet they are 10 of
 * its 17 MB, and both of the editor's copies would unpack them at every start.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { mismatch } from '#contract/installation/insides.ts';

export const pyrightWorkerFile = fileURLToPath(import.meta.resolve('browser-basedpyright/dist/pyright.worker.js'));

/** The stubs are one object, keyed by path, in which the standard library comes last. */
export function readPyrightWorker(whole: Buffer = readFileSync(pyrightWorkerFile)): Buffer {
  const start = whole.indexOf('"/typeshed/stubs/');
  const end = whole.indexOf('"/typeshed/stdlib/');
  if (start < 0 || end < start) {
    const found = Math.min(start, end) < 0 ? 'that a folder is missing' : 'the reverse';
    throw new Error(mismatch('basedpyright', 'typeshed/stubs before typeshed/stdlib in its worker', found));
  }
  return Buffer.concat([whole.subarray(0, start), whole.subarray(end)]);
}
