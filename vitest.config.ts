import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const database = '**/*.database.test.ts';
/** What starts processes of its own or keeps something for its module's lifetime. */
const judge = ['{grader,worker,ops/bench}/**/*.test.ts', 'ops/grade.test.ts', 'content/katas/*/**/*.test.ts'];
/** An example's test runs once the example is copied into content/katas. */
const examples = 'content/examples/*/*.test.ts';
const ignored = [examples, '**/node_modules/**', '.next*/**', '.data*/**', 'e2e/**'];
// isolated-vm loads only in a process of its own, and only where Node starts without its snapshot.
const processes = { pool: 'forks' as const, execArgv: ['--no-node-snapshot'] };
/** Only what hangs takes as long: no test fails because the machine is slow or does something else, too. */
const patience = { testTimeout: 120_000, hookTimeout: 120_000 };

export default defineConfig({
  test: {
    // By itself vitest leaves a core free, and of two that is half.
    maxWorkers: availableParallelism(),
    projects: [
      {
        test: {
          name: 'unit',
          allowOnly: false,
          include: ['**/*.test.{ts,tsx}'],
          exclude: [...ignored, database, ...judge],
          // Pure functions for the most part: a process for each file would take longer than its tests.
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
