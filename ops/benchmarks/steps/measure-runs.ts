/**
 * Times Run on a right solution, the first as soon as the editor is ready. The measured site has no worker, so a Run
 * that the browser leaves to the server fails the benchmark.
 */
import { join } from 'node:path';
import { readFile } from 'node:fs/promises';
import { root } from '#ops/build/root.ts';
import { openAttempt } from './rows.ts';
import { summaryOf, timeKey, type WaitFigures } from './time-key.ts';
import type { Visit } from './visit.ts';

/** One kata of each family. */
const solutions = {
  'logical-clocks': 'class-and-loops.ts',
  'raft-election': 'class-with-fields.ts',
  'idempotent-payments': 'small-steps.ts',
  'election-on-etcd': 'queue.ts',
};
const runs = 7;
const restMs = 500;

export async function measureRuns(visit: Visit): Promise<WaitFigures[]> {
  const { site, context } = visit;
  const figures: WaitFigures[] = [];
  for (const [kata, file] of Object.entries(solutions)) {
    const source = await readFile(join(root, `content/katas/${kata}/solutions/${file}`));
    await openAttempt(visit, kata, source);
    const page = await context.newPage();
    await page.goto(`${site.url}/katas/${kata}`, { waitUntil: 'commit' });
    await page.waitForFunction(() => document.querySelector('[data-editor=ready]'), null, { timeout: 120_000 });
    const timesMs: number[] = [];
    for (let run = 0; run < runs; run += 1) {
      timesMs.push(await timeKey(page, "Control+'", '[data-run=ran]'));
      await page.waitForTimeout(restMs);
    }
    await page.close();
    figures.push({ what: 'run', kata, targetMs: 300, ...summaryOf(timesMs) });
  }
  return figures;
}
