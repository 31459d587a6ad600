import { expect, test } from 'vitest';
import { freezeClass, trampolineIn } from './insides.ts';

test('the builder refuses a Pyodide that keeps its trampoline elsewhere', () => {
  expect(() => trampolineIn('function getWasmTrampolineModule(){return load("trampoline.wasm")}')).toThrow(
    'Pyodide: it expected hexadecimal text in getWasmTrampolineModule, but found none.',
  );
});

test('the builder refuses a CPython that keeps a class’s flags elsewhere', () => {
  const memory = Buffer.alloc(100);
  memory.writeInt32LE(512, 88);
  expect(() => freezeClass(memory, 0, 512)).toThrow('expected the flags 512 at byte 84 of a class, but found 0.');
});
