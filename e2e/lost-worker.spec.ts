// @slow
import { lapseHeartbeat } from '#prisma/queue/testing/jobs.ts';
import { correct, inLocalEvent } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

/**
 * Correct, and slow enough to interrupt. It uses about one of its five seconds, so a machine half as fast still passes
 * it.
 */
const slow = inLocalEvent('for (let i = 0; i < 10_000; i++) this.vector[0]! * i;').source;

test('the verdict still reaches the page if the worker dies while judging', async ({
  workbench,
  account,
  database,
  killWorker,
}) => {
  const loads: string[] = [];
  workbench.page.on('load', (page) => loads.push(page.url()));
  await workbench.paste(slow);
  await workbench.submit();
  await expect(workbench.verdict.locator('[data-judging=running]')).toContainText(/Explored [1-9]/);
  killWorker();
  const [before] = await database.submission.findMany({ where: { accountId: account.id } });
  expect(before).toMatchObject({ state: 'running' });
  await lapseHeartbeat(database, before!.id);

  const verdict = await workbench.expectVerdict('passed');
  await expect(verdict).toContainText('in 400 executions');
  const [after, ...more] = await database.submission.findMany({ where: { accountId: account.id } });
  expect(after).toMatchObject({ id: before!.id, state: 'done' });
  expect(after!.workerId).not.toBe(before!.workerId);
  expect(more).toEqual([]);
  expect(loads).toEqual([]);
});

// In the test above, too, the next worker judges what has waited.
test('a submission waits in the queue until a worker is back @full', async ({ workbench, killWorker }) => {
  await workbench.paste(correct);
  killWorker();
  await workbench.submit();
  await expect(workbench.verdict.locator('[data-judging=queued]')).toContainText('Next in line.');
  await workbench.expectVerdict('passed');
});
