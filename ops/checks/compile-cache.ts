import { join } from 'node:path';
import { root } from '../build/root.ts';

/**
 * Lets the Node processes that this one starts share compiled code. Tests start hundreds, and each would spend most of
 * its short life on stripping types and compiling the same modules. Node checks each entry against its source.
 */
export function shareCompiledCode(): void {
  process.env.NODE_COMPILE_CACHE ??= join(root, '.data-compiled');
}
