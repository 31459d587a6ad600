// @slow
import { describe, expect, test } from 'vitest';
import { playerOf } from '#content/levels/testing/games.ts';
import { wrongProgram } from '#content/levels/texts.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { offeredIn, type Position } from '#contract/game/steering.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judge } from '../suite/testing/judge-in-process.ts';
import set from './index.ts';

/** The kata's other two exports, from the solution that behaves alike. */
const alike = solutionsOf(set.kata).find(({ file }) => file === 'refuses-and-releases.ts')!.source;
const otherExports = alike.slice(alike.indexOf('export const schema')).replace('504', '502');

/** The bonus counts too. */
async function rulesBrokenBy(program: string): Promise<string[]> {
  const result = await judge(program + otherExports, { schedules: byDepth(800, 5_000) });
  if (result.kind === 'crashed') throw new Error(result.error);
  return result.violations.map(({ invariant }) => invariant);
}

const ruleFor: Record<string, string> = {
  'paid-without-money': 'answer-names-a-charge',
  'declined-but-charged': 'processor-failure-is-5xx',
  'wrong-receipt': 'other-body-refused',
  'charged-twice': 'unknown-outcome-charged-once',
  'finished-then-repeated': 'completed-is-terminal',
  'two-at-once': 'one-create-at-a-time',
};

/** Games have the same future if they made the same changes in the same order, and each read saw the same ones. */
function stateOf({ told }: Position): string {
  let changes = 0;
  const dated = told.map((words) => {
    if (/saves|deletes|Processor|Wait/.test(words)) return `${++changes} ${words}`;
    return words.includes('looks') ? `${changes} ${words}` : words;
  });
  return dated.sort().join();
}

test('the judge passes the right program', async () => {
  expect(await rulesBrokenBy(set.program)).toEqual([]);
});

describe.each(set.levels)('level $id', (level) => {
  const source = wrongProgram(set, level);
  const player = playerOf(set.steer, source);
  const play = (moves: string[]) => player({ opening: { kind: 'level', setup: level.setup }, moves });
  const isWon = ({ breaches }: Position): boolean => breaches.some(({ check }) => check === level.goal);
  const par = level.shortest.length;

  test('the judge fails the level’s program', async () => {
    expect(await rulesBrokenBy(source)).toContain(ruleFor[level.goal]);
  });

  test('a player cannot win by letting every call succeed', async () => {
    expect(await play(['effect A', 'effect A', 'effect A'])).toMatchObject({ flights: [], breaches: [] });
  });

  test(`a search of all games finds its first win at par${par > 4 ? ' @full' : ''}`, { timeout: 600_000 }, async () => {
    expect(await firstWin()).toHaveLength(par);
  });

  async function firstWin(): Promise<string[] | null> {
    const seen = new Set<string>();
    const games: string[][] = [[]];
    for (const moves of games) {
      const position = await play(moves);
      if (isWon(position)) return moves;
      const state = stateOf(position);
      if (moves.length === par || seen.has(state)) continue;
      seen.add(state);
      games.push(...offeredIn(position).map((move) => [...moves, move]));
    }
    return null;
  }
});
