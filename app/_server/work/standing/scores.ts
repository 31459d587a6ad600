/** Turns a learner's wins into a score on every current level of Break it. No level's id or program leaves it. */
import { levelSets } from '#content/level-sets.ts';
import type { KataScores } from '#content/standing/level-scores.ts';
import type { WinRow } from '#domain/work/standing/learner-work.ts';

export const levelScores = (wins: readonly WinRow[]): KataScores[] =>
  levelSets.map(({ kata, name, levels }) => ({
    kata,
    name,
    levels: levels.map(({ id, title, shortest }, index) => ({
      number: index + 1,
      title,
      par: shortest.length,
      best: wins.find((win) => win.kata === kata && win.level === id)?.moveCount ?? null,
    })),
  }));
