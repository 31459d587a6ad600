import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { offeredIn, type Steered } from '#contract/game/steering.ts';
import { levels } from '#ui/execution/steering/testing/levels.ts';
import { lookingAhead } from './look-ahead.ts';

const level = levels[0]!;
const offers = (steered: Steered | null) => (steered?.kind === 'position' ? offeredIn(steered.position) : []);

test('a player who has had time to think gets each move without waiting for the worker', async () => {
  const asked: string[] = [];
  const play = lookingAhead((moves) => (asked.push(moves.join()), level.play(moves)));
  const moves: string[] = [];
  let steered = await play([]);
  for (const move of level.shortest) {
    await vi.waitFor(() => expect(asked).toContain([...moves, offers(steered).at(-1)].join()), { interval: 1 });
    moves.push(move);
    steered = await play([...moves]);
    expect(steered).toEqual(await level.play(moves));
    expect(asked.filter((game) => game === moves.join())).toHaveLength(1);
  }
});

test('looking ahead delays a quick player by one move at most, and stops if the worker fails', async () => {
  const asked: (readonly string[])[] = [];
  const play = lookingAhead(async (moves) => (asked.push(moves), moves.length < 2 ? level.play(moves) : null));
  const [first, , third] = offers(await play([]));
  const [next] = offers(await play([third!]));
  expect(await play([third!, next!])).toBeNull();
  expect(asked).toEqual([[], [first], [third], [], [third, next]]);
});

test('a player who holds Undo costs the worker one game per step', async () => {
  const lengths: number[] = [];
  // A worker answers in a later task.
  const play = lookingAhead((moves) => (lengths.push(moves.length), setImmediate().then(() => level.play(moves))));
  for (const length of [3, 2, 1]) await play(level.shortest.slice(0, length));
  expect(lengths).toEqual([3, 2, 1, 0]);
});
