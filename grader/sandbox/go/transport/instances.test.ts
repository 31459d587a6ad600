// @slow
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { defaultLimits } from '../../limits.ts';
import { memoise } from '../../memoise.ts';
import { createGoEngine } from '../engine.ts';
import type { Instance } from './instance.ts';
import { type Instances, startInstances } from './instances.ts';
import { Reader, Writer } from './slots.ts';

/** The seconds on a life's clock choose how it ends. */
const vandal = `package solution
import ("bytes"; "dojo/raft"; "io"; "time"; "unicode")
var kept [][]byte
func hoard() { kept = append(kept, bytes.Repeat([]byte{7}, 1<<18)) }
func dive(depth int) int { var room [64]int; room[depth&63] = depth; return dive(depth+1) + room[1] }
func init() {
	io.EOF, unicode.Upper.R16[0].Lo = nil, 0
	for range 20 { go hoard() }
	switch time.Now().Second() {
	case 1: hoard(); panic("gone")
	case 2: dive(0)
	case 3: for { hoard() }
	}
}
func Start(raft.Env) raft.Node { return nil }`;

const compile = memoise(async (source) => {
  const kata = suiteFiles().find(({ slug }) => slug === 'raft-election')!;
  const engine = createGoEngine(defaultLimits, 1);
  const admission = await engine.admit({ kata, language: 'go', source, exports: { Node: 'class' } });
  if (admission.kind !== 'admitted' || admission.program.kind !== 'compiled') throw new Error('It does not build');
  return new WebAssembly.Module(Buffer.from(admission.program.module, 'base64'));
});

const writer = new Writer();
const outOfMemory = (): never => {
  throw new Error('out of memory');
};
const start = async (): Promise<Instances> =>
  startInstances({ module: await compile(vandal), reader: new Reader(), writer, outOfMemory, timed: () => undefined });

/** All that a life can read. Memory that has yet to grow counts as zeros. */
function stateOf(instance: Instance): unknown[] {
  const whole = Buffer.concat([instance.views().bytes], defaultLimits.lifeMib * 2 ** 20);
  return [createHash('sha1').update(whole).digest('hex'), ...instance.globals.map(({ value }) => value as unknown)];
}

function expectRestoredAfter(instances: Instances, damage: (instance: Instance) => void): void {
  const instance = instances.take();
  const snapshot = stateOf(instance);
  damage(instance);
  expect(stateOf(instance)).not.toEqual(snapshot);
  instances.giveBack(instance);
  expect(instances.take()).toBe(instance);
  expect(stateOf(instance)).toEqual(snapshot);
  expect(stateOf(instances.take())).toEqual(snapshot);
  expect(instances.areTainted()).toBe(false);
}

describe('instances of a Go program @go', () => {
  test.each([
    ['grew its memory and changed the library’s variables', 0, undefined],
    ['panicked', 1, /gone/],
    ['overflowed its stack', 2, /stack/],
    ['ran out of memory', 3, /out of memory/],
  ])('a life starts from exactly the snapshot after one that %s', async (_, seconds, error) => {
    expectRestoredAfter(await start(), ({ exports }) => {
      const live = (): void => exports.turn(writer.hold(['start', 0, 1, seconds * 1_000, false]));
      if (error) expect(live).toThrow(error);
      else live();
    });
  });

  test('a life starts from exactly the snapshot after one that overwrote every writable byte', async () => {
    expectRestoredAfter(await start(), (instance) => {
      const [writable] = instance.ask(instance.exports.layout) as [number];
      instance.exports.memory.grow(3);
      instance.views().bytes.fill(0x55, writable);
    });
  });

  test('the judge notices one changed byte of read-only memory', async () => {
    const instances = await start();
    instances.take();
    instances.take().views().bytes[100_000]! ^= 1;
    expect([instances.areTainted(), instances.areTainted()]).toEqual([true, true]);
  });
});
