import { expect, test } from 'vitest';
import type { Interpreter } from './interpreter.ts';
import { createReplays } from './replays.ts';

test.each([
  ['share a counter', true],
  ['each keep their own counter', false],
])('isolated replays can tell that lives %s', (_, shares) => {
  const counters = new Map<number, number>();
  const enter: Interpreter['enter'] = (life, _event, listener) => {
    const owner = shares ? 0 : life;
    const count = (counters.get(owner) ?? 0) + 1;
    counters.set(owner, count);
    listener(['done', count]);
  };
  const replays = createReplays(1);
  replays.begin(1);
  for (const life of [0, 1, 0]) {
    const recorder = replays.listenerFor(life, ['timer', 0], () => undefined);
    enter(life, ['timer', 0], recorder);
  }
  expect(replays.differ({ enter } as Interpreter, () => counters.clear())).toBe(shares);
});
