/** What `npm test`, `npm run test:slow` or `npm run test:full` was asked to run. */
import { OperatorError } from '#contract/command/failure.ts';
import { takeSwitches } from '#contract/command/flags.ts';
import { staticChecks } from './static-checks.ts';
import { type Need, needs } from './test-needs.ts';
import { isBrowserTest, loads, mayHaveMark, type Run, type TestFile } from './test-runs.ts';
import type { TestStep } from './test-step.ts';

export interface Choice {
  /** Undefined for both. */
  run: Run | undefined;
  isFull: boolean;
  checks: TestStep[];
  /** The tools to prepare before the first test. */
  tools: Need[];
  unit: TestFile[];
  browser: TestFile[];
}

/** Names choose files by their paths, and leave out the static checks. `npm test` then runs those files whole. */
export function chooseTests(args: readonly string[], files: readonly TestFile[]): Choice {
  const { switches, rest: names } = takeSwitches(args, ['full', 'slow']);
  const isFull = switches.includes('full');
  const isPart = names.length > 0;
  const run = switches.includes('slow') ? 'slow' : isFull || isPart ? undefined : 'quick';
  const checks = run ? staticChecks[run] : Object.values(staticChecks).flat();

  const isLoaded = (file: TestFile): boolean => run === undefined || loads(run, file);
  const chosen = isPart ? named(names, files.filter(isLoaded), run) : files;
  return {
    run,
    isFull,
    tools:
      run === 'quick'
        ? []
        : needs.filter((need) => chosen.some((file) => mayHaveMark(file, new RegExp(`@${need}\\b`)))),
    checks: isPart ? [] : checks,
    unit: chosen.filter((file) => !isBrowserTest(file.path) && isLoaded(file)),
    // Playwright does not report the tests that it leaves out, so both runs must let it see every file.
    browser: chosen.filter(({ path }) => isBrowserTest(path)),
  };
}

function named(names: readonly string[], files: readonly TestFile[], run: Run | undefined): TestFile[] {
  const chosen = names.flatMap((name) => {
    const matching = files.filter(({ path }) => `./${path}`.includes(name));
    if (matching.length > 0) return matching;
    const kind = run ? `${run} test file` : 'test file';
    throw new OperatorError(`no ${kind} has "${name}" in its path. Name a folder, a file or part of a file's name.`);
  });
  return [...new Set(chosen)];
}
