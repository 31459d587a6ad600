/** Wins every level of Break it by keyboard, and times each move. Then it times an Undo and a new start. */
import type { Page } from '@playwright/test';
import { levelSets } from '#content/level-sets.ts';
import type { Level, LevelSet } from '#content/levels/level.ts';
import { playLevel } from '#content/levels/play.ts';
import { summaryOf, timeKey, type WaitFigures } from './time-key.ts';
import type { Visit } from './visit.ts';

export async function measureMoves({ site, context, accountId }: Visit): Promise<WaitFigures[]> {
  // An instructor needs no pass.
  const memberships = { create: { accountId, role: 'instructor' } } as const;
  await site.database.cohort.create({ data: { name: 'Benchmark', joinCode: 'BENCHMRK', memberships } });
  const page = await context.newPage();
  let fellBack = false;
  page.on('request', (request) => (fellBack ||= request.url().endsWith('/positions')));
  const figures: WaitFigures[] = [];
  for (const set of levelSets) {
    const timesMs: number[] = [];
    for (const [index, level] of set.levels.entries()) {
      await page.goto(`${site.url}/break-it/${set.kata}/${index + 1}`);
      await page.locator('.game[data-moves] .hljs-keyword').first().waitFor();
      for (const made of level.shortest.keys()) {
        const key = await prepare(page, set, level, made);
        timesMs.push(await timeKey(page, key, `.game[data-moves="${made + 1}"]`));
      }
      for (const [key, left] of Object.entries({ u: level.shortest.length - 1, r: 0 })) {
        await page.waitForTimeout(restMs);
        timesMs.push(await timeKey(page, key, `.game[data-moves="${left}"]`));
      }
    }
    if (fellBack) throw new Error(`The browser's worker failed, so the server played ${set.kata}.`);
    figures.push({ what: 'move', kata: set.kata, targetMs: 50, ...summaryOf(timesMs) });
  }
  await page.close();
  return figures;
}

/** A quick player's time between two keys. */
const restMs = 150;

/** Chooses what the shortest win's next move acts on, and returns the key that makes it. */
async function prepare(page: Page, set: LevelSet, level: Level, made: number): Promise<string> {
  const steered = await playLevel(set, level, level.shortest.slice(0, made));
  if (steered.kind !== 'position') throw new Error(`The level "${level.title}" cannot be played.`);
  const { flights, groups } = steered.position;
  const isNext = ({ move }: { move: string }): boolean => move === level.shortest[made];
  const flight = flights.find(({ offers }) => offers.some(isNext));
  if (flight) await page.keyboard.press(flight.letter);
  const offers = flight?.offers ?? groups.flatMap(({ choices }) => choices.flatMap((choice) => choice.offers));
  const { key, label } = offers.find(isNext)!;
  if (!key) await page.getByRole('button', { name: label }).first().focus();
  await page.waitForTimeout(restMs);
  return key ?? 'Enter';
}
