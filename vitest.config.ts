import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const database = '**/*.database.test.ts';
/** Tests that start processes or keep state for their module's lifetime. */
const judge = ['{grader,worker,ops/bench}/**/*.test.ts', 'ops/grade.test.ts', 'content/katas/*/**/*.test.ts'];
/** An example's test runs once the example is copied into content/katas. */
const examples = 'content/examples/*/*.test.ts';
const ignored = [examples, '**/node_modules/**', '.next*/**', '.data*/**', 'e2e/**'];
// isolated-vm loads only in its own process, and only if Node starts without its snapshot.
const processes = { pool: 'forks' as const, execArgv: ['--no-node-snapshot'] };
/** Only a hanging test takes this long, so no test fails because the machine is slow or busy. */
const patience = { testTimeout: 120_000, hookTimeout: 120_000 };

export default defineConfig({
  test: {
    // By default vitest leaves one core free, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    projects: [
      {
        test: {
          name: 'unit',
          allowOnly: false,
          include: ['**/*.test.{ts,tsx}'],
          exclude: [...ignored, database, ...judge],
          // These are mostly pure functions, and a process per file would take longer than its tests.
          isolate: false,
          ...patience,
          ...processes,
        },
      },
      {
        test: {
          name: 'judge',
          allowOnly: false,
          include: judge,
          exclude: [...ignored, database],
          ...patience,
          ...processes,
        },
      },
      {
        test: {
          name: 'database',
          allowOnly: false,
          include: [database],
          exclude: ignored,
          globalSetup: 'prisma/testing/global-setup.ts',
          ...patience,
          ...processes,
        },
      },
    ],
  },
});
