/** Wins in Break it, which some learners play right after a timed pass. The site would accept every one. */
import { levelSets } from '#content/level-sets.ts';
import type { Level, LevelSet } from '#content/levels/level.ts';
import { playLevel } from '#content/levels/play.ts';
import { offeredIn } from '#contract/game/steering.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Rows } from '#domain/work/demo/write-term.ts';
import { randomOf } from '#grader/sim/random.ts';

export async function winsOf({ attempts, submissions }: Rows, now: Date): Promise<Rows['wins']> {
  const random = randomOf(attempts.length);
  const passed = new Set(submissions.flatMap((one) => (one.program.verdict.kind === 'passed' ? one.attemptId : [])));
  const wins: Rows['wins'] = [];
  for (const set of levelSets) {
    const ways: string[][][] = [];
    for (const level of set.levels) ways.push(await waysToWin(set, level));
    for (const { id, accountId, kata, mode, endedAt } of attempts) {
      if (kata !== set.kata || mode !== 'timed' || endedAt === null || !passed.has(id)) continue;
      let wonAt = endedAt;
      for (const [index, level] of set.levels.entries()) {
        wonAt = new Date(wonAt.getTime() + random.between(2, 6) * minuteMs);
        if (wonAt >= now || random.chance(0.17)) break;
        const moves = random.pick(ways[index]!);
        wins.push({ accountId, kata, level: level.id, moves, moveCount: moves.length, wonAt, firstWonAt: wonAt });
      }
    }
  }
  return wins;
}

/** At par and, if the level allows it, with a needless move before the last. */
export async function waysToWin(set: LevelSet, level: Level): Promise<string[][]> {
  const positionAfter = async (moves: string[]) => {
    const played = await playLevel(set, level, moves);
    return played.kind === 'position' ? played.position : undefined;
  };
  const isWon = async (moves: string[]) =>
    (await positionAfter(moves))?.breaches.some(({ check }) => check === level.goal);
  const start = level.shortest.slice(0, -1);
  const last = level.shortest.at(-1)!;
  for (const move of offeredIn((await positionAfter(start))!)) {
    const longer = [...start, move, last];
    if ((await isWon(longer)) && !(await isWon([...start, move]))) return [[...level.shortest], longer];
  }
  return [[...level.shortest]];
}
