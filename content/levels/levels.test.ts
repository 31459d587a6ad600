import { describe, expect, test } from 'vitest';
import { playableLevelSchema } from '#contract/game/level.ts';
import { offeredIn } from '#contract/game/steering.ts';
import { levelSets } from '../level-sets.ts';
import { solutionsOf } from '../testing/solutions.ts';
import { levelCounts } from './counts.ts';
import { playLevel } from './play.ts';
import { playerOf, positionIn } from './testing/games.ts';
import { lessonOf, playableLevelOf } from './texts.ts';

test('the public counts match the levels', () => {
  const counts = levelSets.map(({ kata, levels }) => [kata, new Set(levels.map(({ id }) => id)).size]);
  expect(Object.fromEntries(counts)).toEqual(levelCounts);
});

test.each([
  ['half-is-enough', 'if (votes >= this.size / 2) {'],
  ['vote-not-saved', 'this.votedFor = from;'],
  ['old-vote-counted', 'if (m.voteGranted) this.count(from);'],
  ['late-request-truncates', 'this.deleteAfter(prev);'],
  ['earlier-term-counted', 'if (copies > this.size / 2)'],
  ['replay-before-comparing', 'if (old.response) return old.response;'],
])('the lesson of %s marks “%s”', (name, marked) => {
  const set = levelSets.find(({ levels }) => levels.some(({ id }) => id === name))!;
  const level = set.levels.find(({ id }) => id === name)!;
  const lines = playableLevelOf(set, level).source.split('\n');
  expect(lessonOf(set, level).faulty.map((line) => lines[line - 1]!.trim())).toEqual([marked]);
});

const isEffect = (move: string) => move.startsWith('effect ');

describe.each(levelSets)('$name', (set) => {
  const sources = [set.program, ...solutionsOf(set.kata).map(({ source }) => source)];
  const rightPlayers = sources.map((source) => playerOf(set.steer, source));

  // A right replica may send other requests, and rule out an election.
  const mayBeMissing = (move: string) => isEffect(move) || set.kata === 'raft-log';

  describe.each(set.levels)('level $id', (level) => {
    const failedBy = async (moves: readonly string[]) =>
      positionIn(await playLevel(set, level, moves)).breaches.map(({ check }) => check);

    test('a player wins at par, with the last move', async () => {
      const { breaches, marks } = positionIn(await playLevel(set, level, level.shortest));
      const goal = breaches.find(({ check }) => check === level.goal)!;
      expect(marks[goal.marks.at(-1)!]!.move).toBe(level.shortest.length);
      expect(await failedBy(level.shortest.slice(0, -1))).not.toContain(level.goal);
    });

    test('the winning moves break neither the fixed program nor any solution', async () => {
      const opening = { kind: 'level', setup: level.setup } as const;
      for (const play of rightPlayers) {
        const moves: string[] = [];
        const offered = async () => offeredIn(await play({ opening, moves }));
        for (const move of level.shortest) {
          // A right handler may make more calls or fewer, but it must meet every fault.
          while (!mayBeMissing(move) && !(await offered()).includes(move))
            moves.push((await offered()).find(isEffect) ?? move);
          if ((await offered()).includes(move)) moves.push(move);
        }
        const { breaches, threw } = await play({ opening, moves });
        expect({ breaches, threw }).toEqual({ breaches: [], threw: undefined });
      }
    });

    test('the server refuses a move that was not on offer', async () => {
      expect(await playLevel(set, level, [level.shortest[0]!, 'fire 9'])).toEqual({ kind: 'impossible', index: 1 });
    });

    test('the excerpt holds the bug, and the fix quotes the program', () => {
      const { source, excerpt } = playableLevelSchema.parse(playableLevelOf(set, level));
      const { faulty, fix } = lessonOf(set, level);
      const lines = source.split('\n');
      for (const { right } of level.edits) expect(set.program.split(right)).toHaveLength(2);
      expect(lines.filter((line) => line.length > 44)).toEqual([]);
      expect(faulty).not.toEqual([]);
      expect(faulty.filter((line) => line < excerpt.from || line > excerpt.to)).toEqual([]);
      expect(fix.filter((one) => one.kind !== 'added' && lines[one.line - 1] !== one.text)).toEqual([]);
    });
  });
});
