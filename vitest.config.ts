import { availableParallelism } from 'node:os';
import { defineConfig, type Plugin } from 'vitest/config';
import { byDepth } from './contract/testing/depth.ts';
import { lightOptimising, thriftyHeap } from './ops/checks/v8-flags.ts';

const database = '**/*.database.test.ts';
/** Tests that start processes or keep state for their module's lifetime. */
const judge = [
  '{grader,worker,ops/benchmarks/judge,ops/checks/released,ops/commands/{kata,pictures}}/**/*.test.ts',
  'ops/{build/judge-example,commands/grade}.test.ts',
  'content/{katas,families}/*/**/*.test.ts',
  'content/testing/half-built/programs.test.ts',
];
/** The judge tests that take minutes. Their files are tiny, so vitest, which goes by size, would start them last. */
const content = 'content/katas/*/content.test.ts';
/** Unit tests that mock or reload a module of the lower layers, so vitest must load all that they import. */
const mocking = [
  'app/_server/cohorts/assignment/added-kata.test.ts',
  'content/standing/required-katas.test.ts',
  'content/words/toy-kata.test.tsx',
  'contract/testing/depth.test.ts',
];
const ignored = ['**/node_modules/**', '.next*/**', '.data*/**', 'e2e/**'];

/** Most code runs only briefly here, so V8's usual effort to optimise it does not pay. The sandbox does the same. */
const briefOptimising = ['--max-inlined-bytecode-size-cumulative=300', '--invocation-count-for-turbofan=20000'];

const shared = {
  allowOnly: false,
  runner: 'ops/checks/testing/marks-runner.ts',
  setupFiles: ['ops/checks/testing/skip-needy.ts'],
  // A process per file would take longer to load its packages than most files take to run their tests.
  isolate: false,
  // isolated-vm loads only in its own process, and only if Node starts without its snapshot.
  pool: 'forks' as const,
  execArgv: ['--no-node-snapshot', ...briefOptimising],
  // Only a hanging test takes this long, so no test fails because the machine is slow or busy. In the full run, one
  // test may try thirty times as many cases.
  testTimeout: byDepth(120_000, 1_800_000),
  hookTimeout: 120_000,
};

/** Not for the `judge` project, whose isolates would get this heap too. */
const roomy = [...shared.execArgv, ...thriftyHeap];
/** Only the judge's suites have loops that repay full optimising. */
const lightlyOptimised = [...roomy, ...lightOptimising];

const root = import.meta.dirname.replace(/\W/g, '\\$&');
const folders = '(content|contract|grader|prisma|domain|app/_server/cohorts/roster/reading)';
/** Vitest must still load the tests, their set-up, learners' TypeScript, and the modules whose imports a test mocks. */
const ownFiles = '(\\.test|fresh-start|prompt-example|solutions/.*|processes/(helper|watch-process))';
/**
 * Node loads these modules itself, once per process. Vitest would compile them more slowly, evaluate them again for
 * every file, and turn each use of an import into a call, which slows the suites' inner loops.
 */
const native = new RegExp(`^${root}/${folders}/(?!.*${ownFiles}\\.ts$).*\\.ts$`);
const loadingNatively = { ...shared, server: { deps: { external: [native] } } };
const judging = { ...loadingNatively, setupFiles: ['contract/testing/fresh-start.ts', ...shared.setupFiles] };

/** Vitest always adds the condition `development`, which loads a slower build of the Markdown parser than the site's. */
const asInProduction: Plugin = {
  name: 'as-in-production',
  configResolved({ ssr }) {
    ssr.resolve!.conditions = ['node'];
  },
};

export default defineConfig({
  plugins: [asInProduction],
  test: {
    // By default vitest leaves one core free, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    // A shared server would remember which modules Node loads itself, and no test could mock those.
    sharedViteServer: false,
    // Projects start in the order of their names. The short unit tests come last, so no core waits long for the other.
    projects: [
      { test: { ...judging, name: 'content', include: [content], exclude: ignored, execArgv: roomy } },
      {
        test: {
          ...judging,
          name: 'database',
          include: [database],
          exclude: ignored,
          globalSetup: 'prisma/testing/global-setup.ts',
          execArgv: lightlyOptimised,
        },
      },
      { test: { ...judging, name: 'judge', include: judge, exclude: [...ignored, database, content] } },
      { test: { ...shared, name: 'mocking', include: mocking } },
      {
        test: {
          ...loadingNatively,
          name: 'unit',
          include: ['**/*.test.{ts,tsx}'],
          exclude: [...ignored, database, ...judge, ...mocking],
          execArgv: lightlyOptimised,
        },
      },
    ],
  },
});
