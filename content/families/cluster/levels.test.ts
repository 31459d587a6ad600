// @slow
import { expect, test } from 'vitest';
import { offeredIn } from '#contract/game/steering.ts';
import { byDepth, sample } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import election from '#content/katas/raft-election/levels/index.ts';
import log from '#content/katas/raft-log/levels/index.ts';
import type { LevelSet } from '#content/levels/level.ts';
import { playerOf } from '#content/levels/testing/games.ts';
import { wrongProgram } from '#content/levels/texts.ts';

const sets: LevelSet[] = [election, log];
const levels = sets.flatMap((set) => set.levels.map((level) => ({ ...level, set })));

const verdictOn = async ({ kata }: LevelSet, source: string) =>
  (await judge.grade({ kata, language: 'javascript', source, seed: 1 })).kind;

test.each(sets)('the judge passes the fixed program of $name', async (set) => {
  expect(await verdictOn(set, set.program)).toBe('passed');
});

test.each(sample(levels, ['vote-not-saved'], ({ id }) => id))(
  'the judge fails the program of level $id',
  async ({ set, ...level }) => {
    expect(await verdictOn(set, wrongProgram(set, level))).toBe('failed');
  },
);

/** Moves at different nodes commute, so their order does not tell games apart. Only `elect` concerns several nodes. */
function keyOf(moves: string[]): string {
  const elect = moves.findLastIndex((move) => move.startsWith('elect'));
  const since = moves.slice(elect + 1).sort((a, b) => nodeOf(a) - nodeOf(b));
  return [...(elect < 0 ? [] : [keyOf(moves.slice(0, elect)), moves[elect]]), ...since].join();
}
const nodeOf = (move: string): number => Number(/[ >](\d)(?: |$)/.exec(move)![1]);

test.each(levels.filter(({ shortest }) => shortest.length <= byDepth(4, Infinity)))(
  'level $id cannot be won in fewer moves than its par',
  async ({ set, ...level }) => {
    const play = playerOf(set.steer, wrongProgram(set, level));
    let games: string[][] = [[]];
    for (let length = 0; length < level.shortest.length; length++) {
      const longer = new Map<string, string[]>();
      for (const moves of games) {
        const position = await play({ opening: { kind: 'level', setup: level.setup }, moves });
        if (position.breaches.some(({ check }) => check === level.goal)) expect.fail(`${moves.join(', ')} wins`);
        if (length + 1 === level.shortest.length) continue;
        // Leaving a message in flight does all that dropping it does, and one copy is as good as another.
        for (const move of offeredIn(position).filter((name) => !/^drop|#/.test(name)))
          longer.set(keyOf([...moves, move]), [...moves, move]);
      }
      expect(games.length).toBeGreaterThan(length);
      games = [...longer.values()];
    }
  },
);

test('the diagram says when a node forgets its vote within a term', async () => {
  const { set, ...level } = levels.find(({ id }) => id === 'follower-forgets-vote')!;
  const play = playerOf(set.steer, wrongProgram(set, level));
  const { marks } = await play({ opening: { kind: 'level', setup: level.setup }, moves: level.shortest });
  expect(marks.filter(({ detail }) => detail === 'forgets its vote')).toMatchObject([{ move: 4, lane: 1 }]);
});
