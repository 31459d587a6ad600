/**
 * Node's permission model lets a process load any native library or none, and isolated-vm is one. After it, no other is needed.
 * isolated-vm has a loader of its own, which cannot be removed: against that one, it counts that the process can write no library anywhere.
 */
import 'isolated-vm';

function refuse(): never {
  throw Object.assign(new Error('The sandbox process loads no more native code'), { code: 'ERR_DLOPEN_DISABLED' });
}

export function closeNativeCode(): void {
  Object.defineProperty(process, 'dlopen', { value: refuse, writable: false, configurable: false });
}
