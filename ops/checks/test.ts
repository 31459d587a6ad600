/**
 * `npm test` runs this once everything is installed. The unit tests run beside the build, and the browser tests follow.
 * The static checks fill the moments in which a core would wait. A failed step stops only the steps that need it.
 *
 * `npm run test:full` adds `--full`, which turns on the sweeps (contract/testing/depth.ts). Other arguments choose test
 * files by path.
 *
 * Failures are printed last, with their output, followed by one line, `N passed, N failed`. It counts unit and browser
 * tests, and each failed check as one failure. A browser test that passes on its retry counts as passed, and is named.
 * So are the tests that need a tool that cannot be had (ops/checks/test-needs.ts).
 */
import { globSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { exitWith, OperatorError, runCommand } from '#contract/command/failure.ts';
import { ensurePython } from '../build/build-python.ts';
import { requireChromium } from '../build/chromium.ts';
import { NoGo } from '../build/find-go.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import { root } from '../build/root.ts';
import { tryFindGo } from '../build/try-go.ts';
import { thisMachine } from '../commands/live/servers/installed.ts';
import { serverLines } from '../commands/live/servers/products.ts';
import { stopSignal } from '../server/stop-signal.ts';
import { canaries, findLeaks } from './bundle-secrets.ts';
import { shareCompiledCode } from './compile-cache.ts';
import { chooseTests } from './test-choice.ts';
import { type Need, needs, type Skipped, skippedLines, whyMissing } from './test-needs.ts';
import { readBrowserReport, readUnitReport, type Count, type Flaky } from './test-reports.ts';
import { runStep, StepFailure } from './test-step.ts';

const reports = join(root, 'test-results');
const folders = ['app', 'content', 'contract', 'e2e', 'grader', 'ops', 'prisma', 'domain', 'worker'];
const distDir = process.env.NEXT_DIST_DIR ?? '.next';
const log = (line: string): void => console.log(line);
const signal = stopSignal();

const total: Count = { passed: 0, failed: 0 };
const failures: StepFailure[] = [];
const flaky: Flaky[] = [];
const skipped: Skipped[] = [];
/** Why each tool cannot be had. */
const missing = new Map<Need, string>();

/** The checks make much short-lived garbage, and the collector's helper threads would only compete with other work. */
const thriftyHeap = ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'];
const script = (name: string, file: string, ...args: string[]) => ({
  signal,
  name,
  command: process.execPath,
  args: [...thriftyHeap, file, ...args],
});
const tool = (name: string, program: string, ...args: string[]) => ({
  signal,
  name,
  command: join(root, 'node_modules/.bin', program),
  args,
});

/** Runs one step, and saves its failure for the end. Returns whether it passed. */
async function holds(step: () => Promise<void>): Promise<boolean> {
  try {
    await step();
    return true;
  } catch (error) {
    signal.throwIfAborted();
    const failure = error instanceof StepFailure ? error : unexpected(error);
    log(`✗ ${failure.message}`);
    failures.push(failure);
    return false;
  }
}

/** A product's OperatorError says in its first line what failed, and then what its tool printed. */
function unexpected(error: unknown): StepFailure {
  const text = error instanceof OperatorError ? error.message : String((error as Error).stack ?? error);
  const [line = '', ...rest] = text.split('\n');
  return new StepFailure(line.replace(/:$/, ''), rest.join('\n'));
}

async function checks(): Promise<void> {
  const cruised = [...folders, 'instrumentation-client.ts'];
  for (const check of [
    tool('types and lint', 'oxlint'),
    script('Python’s types, lint and format', 'ops/checks/check-python.ts'),
    ...((await canCheckGo()) ? [script('gofmt and go vet', 'ops/checks/check-go.ts')] : []),
    tool('format', 'oxfmt', '--check'),
    script('import rules', 'ops/checks/imports/check-imports.ts', ...cruised),
    script('unused code', 'node_modules/.bin/knip', '--no-config-hints'),
  ])
    if (!(await holds(() => runStep({ ...check, yields: true }, log)))) total.failed += 1;
}

/** The tests need only the toolchain, but these checks need Go itself. */
async function canCheckGo(): Promise<boolean> {
  const go = missing.has('go') ? undefined : await tryFindGo(log, signal);
  if (go instanceof NoGo) missing.set('go', go.message);
  if (missing.has('go')) skipped.push({ file: '', title: 'gofmt and go vet @go' });
  return !missing.has('go');
}

async function build(): Promise<void> {
  await ensure(site(distDir), log, signal);
  const leaks = findLeaks(join(root, distDir, 'static'), canaries(root));
  if (leaks.length > 0)
    throw new StepFailure(
      'judge secrets found in browser bundles',
      leaks.map(({ file, canary }) => `${file}: ${canary}`).join('\n'),
    );
  log('No judge secrets found in browser bundles.');
}

/** Adds a report's counts. A step that failed without counting a failure counts as one. */
function add({ passed, failed }: Count, held: boolean): void {
  total.passed += passed;
  total.failed += held ? failed : Math.max(failed, 1);
}

/** Runs them all unless `files` names some. */
async function unitTests(files: readonly string[] = []): Promise<void> {
  const report = join(reports, 'unit.json');
  const reporters = ['minimal', 'json', './ops/checks/unit-progress.ts'].map((name) => `--reporter=${name}`);
  const options = [...reporters, `--outputFile.json=${report}`];
  const run = tool('unit tests and the content contract', 'vitest', 'run', ...files, ...options);
  const held = await holds(() => runStep({ ...run, tellsProgress: true }, log));
  const read = readUnitReport(report);
  add(read, held);
  skipped.push(...read.skipped);
}

async function browserTests(files: readonly string[] = []): Promise<void> {
  const report = join(reports, 'browser.json');
  const reporters = '--reporter=dot,json,./e2e/harness/browser-progress.ts';
  const run = tool('browser tests', 'playwright', 'test', ...files, reporters);
  const held = await holds(async () => {
    const env = { CHROMIUM_PATH: requireChromium(log), PLAYWRIGHT_JSON_OUTPUT_NAME: report, NEXT_DIST_DIR: distDir };
    await runStep({ ...run, env, tellsProgress: true }, log);
  });
  const read = readBrowserReport(report);
  add(read, held);
  flaky.push(...read.flaky);
  // A quick run would have left the others out anyway.
  skipped.push(...read.skipped.filter(({ title }) => process.env.TEST_DEPTH === 'full' || !title.includes('@full')));
}

/** Otherwise every test process that judges a language would build it. Python's build fills Go's download. */
async function prepareLanguages(): Promise<void> {
  const prepare = (need: Need) =>
    holds(async () => {
      missing.set(need, 'preparing it failed, as shown above.');
      const why = await whyMissing(need, log, signal);
      if (why === undefined) missing.delete(need);
      else missing.set(need, why);
    });
  const held = await Promise.all([...needs.map(prepare), holds(() => ensurePython(log, signal))]);
  total.failed += held.filter((one) => !one).length;
  process.env.TEST_WITHOUT = [...missing.keys()].join(',');
}

async function everything(): Promise<void> {
  const building = holds(build);
  const preparing = prepareLanguages();
  const tests = async (): Promise<void> => {
    await preparing;
    await unitTests();
    if (await building) await browserTests();
    else total.failed += 1;
  };
  // The build rewrites files that the type check reads.
  await Promise.all([tests(), Promise.all([building, preparing]).then(checks)]);
}

async function part({ unit, browser }: { unit: string[]; browser: string[] }): Promise<void> {
  await prepareLanguages();
  if (unit.length > 0) await unitTests(unit);
  if (browser.length === 0) return;
  if (await holds(build)) await browserTests(browser);
  else total.failed += 1;
}

await runCommand(async () => {
  const args = process.argv.slice(2);
  if (args.includes('--full')) process.env.TEST_DEPTH = 'full';
  const names = args.filter((arg) => arg !== '--full');
  const choice = chooseTests(names, globSync(`{${folders.join(',')}}/**/*.{test,spec}.{ts,tsx}`, { cwd: root }));
  shareCompiledCode();
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  if (await holds(() => ensureGenerated(log, signal))) await (choice.kind === 'part' ? part(choice) : everything());
  else total.failed += 1;

  for (const { message, output } of failures) log(`\n✗ ${message}:\n${output}`);
  for (const { test, reason } of flaky) log(`\nPassed only on retry: ${test}\n  ${reason}`);
  const triedLive = choice.kind === 'everything' || choice.unit.some((file) => file.startsWith('ops/commands/live'));
  if (args.includes('--full') && triedLive) log(`\n${serverLines(thisMachine).join('\n')}`);
  for (const [need, why] of missing) {
    const lines = skippedLines(need, why, skipped);
    if (lines.length > 0) log(`\n${lines.join('\n')}`);
  }
  log(`\n${total.passed} passed, ${total.failed} failed`);
  await exitWith(total.failed > 0 || total.passed === 0 ? 1 : 0);
});
