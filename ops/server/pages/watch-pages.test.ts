// @slow
import { expect, onTestFinished, test, vi } from 'vitest';
import { startPageProcesses } from './page-processes.ts';
import { silentChecksMax, watchPages } from './watch-pages.ts';

test('the front keeps a page process that answers, and replaces one that hangs', async () => {
  const pages = startPageProcesses(1, 'ops/server/pages/testing/toy-page.ts', () => {});
  onTestFinished(async () => void (await pages.stop()));
  await pages.ready;
  const lines: string[] = [];
  const check = watchPages(pages, (line) => lines.push(line));
  const { pid } = pages.running()[0]!;
  for (let round = 0; round <= silentChecksMax; round += 1) await check();

  process.kill(pid, 'SIGSTOP');
  const unanswered = check();
  for (let missed = 1; missed < silentChecksMax; missed += 1) await check();
  expect(lines).toEqual([]);
  await check();
  expect(lines).toHaveLength(1);
  await unanswered;
  await vi.waitFor(() => expect(pages.running().map((page) => page.pid === pid)).toEqual([false]), 60_000);
});
