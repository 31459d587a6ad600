import type ivm from 'isolated-vm';
import { expect, test } from 'vitest';
import { innermostOf } from './suspects.ts';

const engine = 1;
const handler = 2;
const loop = 3;
const helper = 4;
/** Each function calls the next. */
const nodes = ['(program)', 'handler', 'loop', 'helper'].map((functionName, index) => ({
  id: index + 1,
  callFrame: { functionName },
  children: index + 1 < helper ? [index + 2] : [],
}));

const suspectIn = (samples: number[]) =>
  innermostOf({ nodes, samples } as ivm.CpuProfile, ({ functionName: name }) =>
    name === '(program)' ? undefined : { name, line: 1, column: 1 },
  )?.name;
const times = (count: number, id: number) => Array.from({ length: count }, () => id);

test.each([20, 150, 1_500])('the search skips the way to the loop, in a profile of %i samples', (count) => {
  expect(suspectIn([engine, handler, handler, ...times(count, loop), engine])).toBe('loop');
});

test('the search forgives a few samples that lack their innermost frame', () => {
  expect(suspectIn([...times(400, loop), handler, handler, ...times(100, loop), handler])).toBe('loop');
});

test('the search names the loop, although its helper takes 99% of the time', () => {
  const round = [...times(99, helper), loop];
  expect(suspectIn(Array.from({ length: 15 }, () => round).flat())).toBe('loop');
});

test('the search names nothing if it has no samples of the program', () => {
  expect(suspectIn([])).toBeUndefined();
  expect(suspectIn(times(400, engine))).toBeUndefined();
});
