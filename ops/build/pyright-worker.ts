/**
 * basedpyright's worker, without its stubs of third-party packages. No solution may import those, yet they are 10 of
 * its 17 MB, and both of the editor's copies would unpack them at every start.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const pyrightWorkerFile = fileURLToPath(import.meta.resolve('browser-basedpyright/dist/pyright.worker.js'));

/** The stubs are one object, keyed by path, in which the standard library comes last. A test guards that order. */
export function readPyrightWorker(): Buffer {
  const whole = readFileSync(pyrightWorkerFile);
  const before = whole.subarray(0, whole.indexOf('"/typeshed/stubs/'));
  const after = whole.subarray(whole.indexOf('"/typeshed/stdlib/'));
  return Buffer.concat([before, after]);
}
