import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import ivm from 'isolated-vm';
import { expect, test } from 'vitest';
import { hostingIsolate, protectorsHold, roomyIsolate } from './v8-flags.ts';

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

/** How deep a recursion gets on the main thread, and on one of isolated-vm's. */
async function depthsIn(isolate: ivm.Isolate): Promise<number[]> {
  const context = isolate.createContextSync();
  const dive = '{ let depth = 0; const dive = () => dive(depth++); try { dive(); } catch {} depth; }';
  const depths = [context.evalSync(dive) as number, (await context.eval(dive)) as number];
  isolate.dispose();
  return depths;
}

test('a hosting isolate, and any later one, ends an endless recursion where others do', async () => {
  const usual = await depthsIn(new ivm.Isolate());
  const alike = usual.map((depth) => expect.toSatisfy((found: number) => found > depth / 2 && found < depth * 2));
  expect(await depthsIn(await hostingIsolate(64, 16, 0))).toEqual(alike);
  expect(await depthsIn(new ivm.Isolate())).toEqual(alike);
});

test('an isolate that is entered while a hosting one is on its way ends an endless recursion too', async () => {
  const [usual] = await depthsIn(new ivm.Isolate());
  const idle = new ivm.Isolate();
  const hosting = hostingIsolate(64, 16, 0);
  const [depth] = await depthsIn(idle);
  (await hosting).dispose();
  expect(depth).toBeLessThan(2 * usual!);
});

test('a hosting isolate’s optimiser inlines a built-in function on isolated-vm’s threads', () => {
  // Only the inlined function expects numbers, and so loses its optimised code over a text.
  const tiers = `{ const square = (number) => Math.imul(number, number);
    %PrepareFunctionForOptimization(square); square(2); %OptimizeFunctionOnNextCall(square); square(2);
    const before = %ActiveTierIsTurbofan(square);
    square('2');
    [before, %ActiveTierIsTurbofan(square)].join(); }`;
  const script = `const { hostingIsolate } = await import(${JSON.stringify(join(import.meta.dirname, 'v8-flags.ts'))});
    console.log(await (await hostingIsolate(64, 16, 0)).createContextSync().eval(${JSON.stringify(tiers)}));`;
  const args = ['--no-node-snapshot', '--allow-natives-syntax', '--input-type=module', '--eval', script];
  const inlines = () => execFileSync(process.execPath, args, { encoding: 'utf8' }).trim() === 'true,false';
  // The system lays out each process at random, and in about one in six the threads' stacks lie further apart than any
  // limit reaches. An isolate that the main thread created inlines in none.
  expect(Array.from({ length: 20 }).some(inlines)).toBe(true);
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
