/** Two things that an image needs, and for which neither Pyodide nor CPython has an interface. */
import { mismatch } from '#contract/installation/insides.ts';

/** Pyodide keeps this module inside its JavaScript, as hexadecimal text. */
export function trampolineIn(script: string): Uint8Array<ArrayBuffer> {
  const [, hex] = /function getWasmTrampolineModule\(\)\{[^"]+"([\da-f]+)"/.exec(script) ?? [];
  if (!hex) throw new Error(mismatch('Pyodide', 'hexadecimal text in getWasmTrampolineModule', 'none'));
  return Uint8Array.from(Buffer.from(hex, 'hex'));
}

/** Where `tp_flags` lies in a type object, and Py_TPFLAGS_IMMUTABLETYPE. */
const flagsOffset = 84;
const immutableFlag = 1 << 8;

/**
 * Freezes the class at `address`. `flags` is what CPython reports for it: with a wrong offset the class would silently
 * stay writable, and nodes could share state through it.
 */
export function freezeClass(memory: Buffer, address: number, flags: number): void {
  const found = memory.readInt32LE(address + flagsOffset);
  if (found !== flags)
    throw new Error(mismatch('CPython', `the flags ${flags} at byte ${flagsOffset} of a class`, String(found)));
  memory.writeInt32LE(flags | immutableFlag, address + flagsOffset);
}
