// @slow
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import type { LoadFigures } from '#ops/benchmarks/load/measure-load.ts';
import { canMeter } from '#ops/benchmarks/load/meter.ts';

test('an exam on two sites and two workers loses nothing while one of each is killed @full', async () => {
  test.skip(!canMeter, 'The benchmark finds its processes only on Linux.');
  test.setTimeout(600_000);
  const flags = '--habits exam --learners 16 --seconds 40 --machines 2 --kill --only lesson --json'.split(' ');
  const { stdout } = await promisify(execFile)(process.execPath, ['ops/benchmarks/load.ts', ...flags], {
    cwd: join(import.meta.dirname, '..'),
    env: { ...process.env, TEST_KEEPS_BUILDS: '1' },
  });
  const { kills, exam, waits, faults } = JSON.parse(stdout) as LoadFigures;
  expect(kills).toMatchObject([
    { victim: 'site', forGood: true },
    { victim: 'worker', forGood: true, wasJudging: true },
  ]);
  expect(exam).toMatchObject({ sittings: 16, submittedByDeadline: 16 });
  expect(waits?.result?.count).toBe(16);
  expect(faults).toMatchObject({ draftsLost: 0, jobsLost: 0, neverJudged: 0, lastDraftsUnsubmitted: 0 });
});
