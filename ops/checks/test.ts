/**
 * `npm test` runs this once everything is installed. The unit tests run beside the build, which the browser tests
 * need. The static checks fill the moments in which a core would wait. A failed step stops only the steps that need it.
 *
 * `npm run test:slow` adds `--slow`, for the other half (test-runs.ts). `npm run test:full` adds `--full`, for both
 * halves and the sweeps (contract/testing/depth.ts). Other arguments choose test files by path.
 *
 * Failures are printed last, with their output, followed by what was left out and one line, `N passed, N failed`. It
 * counts unit and browser tests, and each failed check as one failure. A browser test that passes on its retry counts
 * as passed, and is named. So are the tests that need a tool that cannot be had (test-needs.ts).
 */
import { mkdirSync, rmSync } from 'node:fs';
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
import { earlyChecks, goCheck } from './static-checks.ts';
import { type Choice, chooseTests } from './test-choice.ts';
import { testFilter } from './test-filter.ts';
import { inNeitherRun, leftOutLines } from './test-gaps.ts';
import { isLeftOut, type Need, needs, type Skipped, skippedLines, whyMissing } from './test-needs.ts';
import { type Flaky, readBrowserReport, readUnitReport, type Report } from './test-reports.ts';
import { readTestFiles, type Run, type TestFile } from './test-runs.ts';
import { distDirForTests } from './test-site.ts';
import { runStep, type TestStep, StepFailure, toolStep } from './test-step.ts';

const reports = join(root, 'test-results');
const log = (line: string): void => console.log(line);
const signal = stopSignal();

const total = { passed: 0, failed: 0 };
const failures: StepFailure[] = [];
const flaky: Flaky[] = [];
const skipped: Skipped[] = [];
/** Why each tool cannot be had. */
const missing = new Map<Need, string>();

/** Counts a failure, and saves its output for the end. */
function fail(failure: StepFailure): void {
  // A one-line remedy helps at once, while the other steps go on.
  const isShort = /^.{1,120}$/.test(failure.output);
  log(`✗ ${failure.message}${isShort ? `:\n${failure.output}` : ''}`);
  failures.push(failure);
  total.failed += 1;
}

/** Runs one step, and returns whether it passed. */
async function holds(step: () => Promise<void>): Promise<boolean> {
  try {
    await step();
    return true;
  } catch (error) {
    signal.throwIfAborted();
    fail(error instanceof StepFailure ? error : unexpected(error));
    return false;
  }
}

/** A product's OperatorError says in its first line what failed, and then what its tool printed. */
function unexpected(error: unknown): StepFailure {
  const text = error instanceof OperatorError ? error.message : String((error as Error).stack ?? error);
  const [line = '', ...rest] = text.split('\n');
  return new StepFailure(line.replace(/:$/, ''), rest.join('\n'));
}

async function checkCode(checks: readonly TestStep[]): Promise<void> {
  for (const check of checks)
    if (check !== goCheck || (await canCheckGo())) await holds(() => runStep({ ...check, yields: true }, log, signal));
}

/** The tests need only the toolchain, but these checks need Go itself. */
async function canCheckGo(): Promise<boolean> {
  const go = missing.has('go') ? undefined : await tryFindGo(log, signal);
  if (go instanceof NoGo) missing.set('go', go.message);
  if (missing.has('go')) skipped.push({ file: '', title: `${goCheck.name} @go` });
  return !missing.has('go');
}

async function build({ run }: Choice, distDir: string): Promise<void> {
  await ensure(site(distDir), log, signal);
  if (run === 'slow') return;
  const leaks = findLeaks(join(root, distDir, 'static'), canaries(root));
  if (leaks.length > 0)
    throw new StepFailure(
      'judge secrets found in browser bundles',
      leaks.map(({ file, canary }) => `${file}: ${canary}`).join('\n'),
    );
  log('✓ no judge secrets in browser bundles');
}

async function runTests(
  step: TestStep,
  run: Run | undefined,
  files: TestFile[],
  readReport: () => Report,
): Promise<void> {
  const held = await holds(() => runStep(step, log, signal));
  const report = readReport();
  total.passed += report.passed;
  // A failed step has counted as one failure already.
  total.failed += held ? report.failed : Math.max(report.failed - 1, 0);
  flaky.push(...report.flaky);
  skipped.push(...report.skipped.filter(({ hasReason }) => hasReason));
  // After a failure, a runner may skip tests that it would otherwise run.
  const lost = held && run ? inNeitherRun(run, files, report) : [];
  if (lost.length > 0) fail(new StepFailure('neither npm test nor npm run test:slow runs these', lost.join('\n')));
}

function unitTests({ run, unit }: Choice): Promise<void> {
  const report = join(reports, 'unit.json');
  const reporters = ['minimal', 'json', './ops/checks/unit-progress.ts'].map((name) => `--reporter=${name}`);
  const args = [...unit.map(({ path }) => join(root, path)), ...reporters, `--outputFile.json=${report}`];
  const step = toolStep('unit, database and judge tests', 'vitest', 'run', ...args);
  return runTests(step, run, unit, () => readUnitReport(report));
}

function browserTests({ run, browser }: Choice, distDir: string): Promise<void> {
  const report = join(reports, 'browser.json');
  const reporters = '--reporter=dot,json,./e2e/harness/browser-progress.ts';
  const paths = browser.map(({ path }) => path);
  const step = toolStep('browser tests', 'playwright', 'test', ...paths, reporters);
  const env = { PLAYWRIGHT_JSON_OUTPUT_NAME: report, NEXT_DIST_DIR: distDir };
  return runTests({ ...step, env }, run, browser, () => readBrowserReport(report));
}

/** Otherwise every test process that judges a language would build it. Python's build fills Go's download. */
async function prepareLanguages({ run, tools }: Choice): Promise<void> {
  const prepare = (need: Need) =>
    holds(async () => {
      missing.set(need, 'preparing it failed, as shown above.');
      const why = await whyMissing(need, log, signal);
      if (why === undefined) missing.delete(need);
      else missing.set(need, why);
    });
  await Promise.all([...tools.map(prepare), holds(() => ensurePython(log, signal))]);
  const isDoneWithout = (need: Need): boolean => run === 'quick' || missing.has(need) || isLeftOut(need);
  process.env.TEST_WITHOUT = needs.filter(isDoneWithout).join(',');
}

async function prepareBrowser(): Promise<void> {
  process.env.CHROMIUM_PATH = await requireChromium(log);
}

async function runChoice(choice: Choice): Promise<void> {
  const distDir = distDirForTests();
  const browses = choice.browser.length > 0;
  const hasBrowser = browses && holds(prepareBrowser);
  const isBuilt = browses && holds(() => build(choice, distDir));
  const preparing = prepareLanguages(choice);
  const tests = async (): Promise<void> => {
    await preparing;
    const unit = choice.unit.length > 0 && unitTests(choice);
    const browser = async (): Promise<void> => {
      // Outside the quick run, the browser tests have enough workers to keep every core busy.
      if (choice.run !== 'quick') await unit;
      if ((await hasBrowser) && (await isBuilt)) await browserTests(choice, distDir);
    };
    await Promise.all([unit, browser()]);
  };
  const checks = async (): Promise<void> => {
    await checkCode(choice.checks.filter((check) => earlyChecks.includes(check)));
    // The build rewrites files that the type check reads.
    await isBuilt;
    await preparing;
    await checkCode(choice.checks.filter((check) => !earlyChecks.includes(check)));
  };
  await Promise.all([tests(), checks()]);
}

function paragraph(lines: string[]): void {
  if (lines.length > 0) log(`\n${lines.join('\n')}`);
}

function printEnd(choice: Choice, files: TestFile[]): void {
  for (const { message, output } of failures) paragraph(output ? [`✗ ${message}:`, output] : [`✗ ${message}`]);
  for (const { test, reason } of flaky) paragraph([`Passed only on retry: ${test}`, `  ${reason}`]);
  if (choice.isFull && choice.unit.some(({ path }) => path.startsWith('ops/commands/live')))
    paragraph(serverLines(thisMachine));
  for (const [need, why] of missing) paragraph(skippedLines(need, why, skipped));
  if (choice.run === 'quick') paragraph(leftOutLines(files));
  paragraph([`${total.passed} passed, ${total.failed} failed`]);
}

await runCommand(async () => {
  const files = readTestFiles(root);
  const choice = chooseTests(process.argv.slice(2).map(testFilter), files);
  if (choice.isFull) process.env.TEST_DEPTH = 'full';
  process.env.TEST_RUN = choice.run ?? '';
  // Tests start many short-lived processes, and huge pages spare them page faults. Only glibc reads this.
  process.env.GLIBC_TUNABLES ??= 'glibc.malloc.hugetlb=1';
  // The type checker and esbuild are Go programs, and would spend a quarter of their time on collecting garbage.
  process.env.GOGC ??= '300';
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  if (await holds(() => ensureGenerated(log, signal))) await runChoice(choice);
  printEnd(choice, files);
  await exitWith(total.failed > 0 || total.passed === 0 ? 1 : 0);
});
