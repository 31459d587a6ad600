import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { mismatch } from '#contract/installation/insides.ts';
import { descriptionOf, type Value } from '#contract/judge/program-protocol.ts';
import { randomOf } from '#grader/sim/random.ts';
import { ensureImages, imageFilesOf } from '../image/images.ts';
import { readImage } from './image.ts';
import { runtime, startInterpreter } from './interpreter.ts';
import { viewsOf } from './memory.ts';
import { readFrames } from './read-frames.ts';

const raft = suiteFiles().find(({ slug }) => slug === 'raft-election')!.python!;
await ensureImages(suiteFiles().flatMap(({ python }) => python ?? []));
const module = new WebAssembly.Module(readFileSync(imageFilesOf(raft).module));
const image = readImage(Uint8Array.from(readFileSync(imageFilesOf(raft).image)).buffer);

/** What the judge reads when the real interpreter passes `expression` to a call. */
function read(expression: string): unknown {
  const interpreter = startInterpreter(module, image, 64);
  const source = `from enum import IntEnum, StrEnum
class Node:
    def __init__(self, environment):
        environment.send(${expression}, None)
    start = receive = print`;
  let heard: Value | undefined;
  interpreter.enter(runtime, ['load', 0, source, []], () => undefined);
  interpreter.enter(0, ['start', 0, 1, 0, false], () => undefined);
  try {
    interpreter.enter(0, ['boot', 0, 0, [], null], (call) => void (call[0] === 'send' && (heard = call[1])));
  } catch {
    return interpreter.collapse();
  }
  return heard;
}

test('CPython keeps each type’s parts where the judge reads them', () => {
  const found = read('[-7, 0.5, "a", "€", (1,)]');
  const expected = [-7, 0.5, 'a', '€', [1]];
  const wanted = `${JSON.stringify(expected)} at the offsets in read-frames.ts`;
  expect(found, mismatch('CPython', wanted, JSON.stringify(found))).toEqual(expected);
});

test('the judge reads numbers of every size', () => {
  expect(read('[0, -2, 2**30, -(2**31), 1_771_000_000_000, 2**53 - 1, 10**400, 0.5, float("nan")]')).toEqual([
    0,
    -2,
    2 ** 30,
    -(2 ** 31),
    1_771_000_000_000,
    2 ** 53 - 1,
    Infinity,
    0.5,
    NaN,
  ]);
});

test('the judge reads texts of every width', () => {
  expect(read('["", "send", "sand", "x" * 21, "é", "é€", "é€😀", "\\ud800", "\\0"]')).toEqual([
    '',
    'send',
    'sand',
    'x'.repeat(21),
    'é',
    'é€',
    'é€😀',
    '\ud800',
    '\0',
  ]);
});

test('the judge reads long texts, also if one comes again', () => {
  const one = 'abc'.repeat(700);
  const texts = read('[(one := "abc" * 700), one, "x" * 21, one, "dé" * 1_000]');
  expect(texts).toEqual([one, one, 'x'.repeat(21), one, 'dé'.repeat(1_000)]);
});

test('the judge reads constants, lists and tuples, and a subclass as its base', () => {
  expect(read('[None, True, [False, ()], []]')).toEqual([null, true, [false, []], []]);
  expect(read('[StrEnum("A", "é").é, IntEnum("B", "one").one, type("C", (list,), {})([2])]')).toEqual(['é', 1, [2]]);
});

test('the judge describes any other value', () => {
  const described = (read('[3.0, {1}, {...: "forged"}, b""]') as symbol[]).map(descriptionOf);
  expect(described).toEqual(['the float 3.0', 'a set', 'a dict', 'a bytes']);
});

test('nested lists of a billion values end as out of memory', () => {
  expect(read('[[[0] * 1000] * 1000] * 1000')).toEqual({ kind: 'exhausted', resource: 'memory', limit: 64 });
});

test('no damaged memory makes the reader throw', () => {
  const random = randomOf(38);
  const { int, float, str, tuple, list, foreign, none } = image.addresses;
  const kinds = new Set<string>();
  const memory = viewsOf(new ArrayBuffer(64));
  const word = () =>
    random.between(0, 1)
      ? 4 * random.between(0, 17)
      : [int, float, str, tuple, list, foreign, none, 1, 2, -1, 2 ** 31 - 1][random.between(0, 10)]!;
  for (let tries = 0; tries < 500; tries++) {
    memory.words.set(Array.from({ length: 16 }, word));
    // The list of calls holds one frame, whose values are anything.
    memory.words.set([0, tuple, 1, 0, 20, 0, tuple, 1], 0);
    const frames = readFrames(memory, { ...image.addresses, calls: 0 });
    kinds.add(typeof frames === 'string' ? frames : 'frames');
  }
  expect([...kinds].sort()).toEqual(['frames', 'too-large', 'unreadable']);
});
