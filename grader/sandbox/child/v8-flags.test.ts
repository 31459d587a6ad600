import ivm from 'isolated-vm';
import { expect, test } from 'vitest';
import { protectorsHold, roomyIsolate } from './v8-flags.ts';

/**
 * MiB that an isolate of 64 may hold in addition. V8 counts the nursery three times: two halves, and young large
 * objects.
 */
function youngMib(isolate: ivm.Isolate): number {
  const mib = isolate.getHeapStatisticsSync().heap_size_limit / 2 ** 20 - 64;
  isolate.dispose();
  return mib;
}

test('one isolate’s large nursery does not change later isolates', () => {
  const usual = youngMib(new ivm.Isolate({ memoryLimit: 64 }));
  expect(youngMib(roomyIsolate(64, 16))).toBe(3 * 16);
  expect(youngMib(new ivm.Isolate({ memoryLimit: 64 }))).toBe(usual);
});

test('checking V8’s protectors does not expose its native functions to a program', () => {
  const isolate = new ivm.Isolate();
  const context = isolate.createContextSync();
  expect(protectorsHold(context)).toBe(true);
  expect(() => context.evalSync('%ArraySpeciesProtector()')).toThrow('Unexpected token');
  isolate.dispose();
});

test('the check names a protector that V8 lacks, and still hides the native functions', () => {
  const isolate = new ivm.Isolate();
  const context = isolate.createContextSync();
  expect(() => protectorsHold(context, ['Renamed'])).toThrow(/V8: it expected .+, but found .+RenamedProtector/);
  expect(() => context.evalSync('%ArraySpeciesProtector()')).toThrow('Unexpected token');
  isolate.dispose();
});
