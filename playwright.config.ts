import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { isFull } from './contract/testing/depth.ts';
import { browserFilter, readTestFiles, wantedRun } from './ops/checks/test-runs.ts';

// See ops/start.ts.
process.env.TEST_KEEPS_BUILDS = '1';

/**
 * Keeps Chromium off the network, where its background services would only fail. As root, it cannot use its own
 * sandbox.
 */
const chromiumFlags = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

/** A test's page lives for seconds, so work that pays off over minutes is wasted on it. */
const thriftyFlags = [
  // All of a context's pages share one renderer, which e2e/harness/browser/context-pool.ts keeps alive.
  '--process-per-site',
  '--renderer-process-limit=1',
  '--disable-site-isolation-trials',
  // Fewer processes pass fewer messages.
  '--in-process-gpu',
  // The second feature lets a page keep its frame and compositor when it navigates.
  '--enable-features=NetworkServiceInProcess2,RenderDocument:level/crashed-frame',
  // No optimising compiler, and fewer garbage collections.
  '--js-flags=--max-opt=1 --no-concurrent-sparkplug --no-flush-bytecode --single-threaded-gc --min-semi-space-size=32 --initial-old-space-size=256',
];

/** Tests often wait for a save or a verdict, so a spare worker pays for its installation. */
const workers = Math.min(availableParallelism() + 1, 4);
/** In the quick run, the unit tests use those waits. */
const quickWorkers = availableParallelism() > 2 ? 2 : 1;

export default defineConfig({
  testDir: 'e2e',
  grep: readTestFiles(import.meta.dirname, 'e2e').map((file) => browserFilter(file, wantedRun(), isFull)),
  outputDir: 'test-results/browser',
  // Node strips the types itself. Babel would take longer, and its source maps slow down every step's stack trace.
  build: { external: ['**/*'] },
  // Each worker has an installation of its own (e2e/harness/test.ts), so that no test sees another's.
  fullyParallel: true,
  workers: wantedRun() === 'quick' ? quickWorkers : workers,
  // `npm test` names each test that needed its retry: it has found something, but blocks nobody.
  retries: 1,
  forbidOnly: true,
  // Only a failing test takes this long, and a busy machine needs the slack.
  timeout: 900_000,
  expect: { timeout: 45_000 },
  use: {
    viewport: { width: 1440, height: 900 },
    // Once in a long while Chromium never answers a click. Without a limit that would take the test's whole time.
    actionTimeout: 90_000,
    // Recording every test would cost a seventh of the processor time.
    trace: { mode: 'on-first-retry', screenshots: false },
    screenshot: 'only-on-failure',
    launchOptions: { executablePath: process.env.CHROMIUM_PATH, args: [...chromiumFlags, ...thriftyFlags] },
  },
});
