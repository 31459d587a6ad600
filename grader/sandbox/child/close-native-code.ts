/**
 * Node's permission model allows all native libraries or none, and isolated-vm is one. Once it is loaded, no other is
 * needed. isolated-vm has its own loader, which cannot be removed; the defence against that is that the process cannot
 * write a library anywhere.
 */
import 'isolated-vm';

function refuse(): never {
  throw Object.assign(new Error('The sandbox process loads no more native code'), { code: 'ERR_DLOPEN_DISABLED' });
}

export function closeNativeCode(): void {
  Object.defineProperty(process, 'dlopen', { value: refuse, writable: false, configurable: false });
}
