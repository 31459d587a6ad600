/** What a run did not do: the tests that it leaves to the other run, and those that neither would run. */
import { staticChecks } from './static-checks.ts';
import type { Report } from './test-reports.ts';
import { isBrowserTest, loads, type Run, runOf, type TestFile } from './test-runs.ts';

/** A line for each test or file that is in neither run. It goes by what the runner reports of `files`. */
export function inNeitherRun(
  run: Run,
  files: readonly TestFile[],
  report: Pick<Report, 'files' | 'skipped'>,
): string[] {
  return files.flatMap((file) => {
    // Playwright loads every test file under e2e, and reports only the tests that it chose.
    const isFound = isBrowserTest(file.path) || report.files.includes(file.path);
    if (loads(run, file) && !isFound) return [`${file.path}: no runner takes this file. End its name in .test.ts.`];
    return report.skipped
      .filter((test) => test.file === file.path)
      .flatMap(({ title, hasReason }) => {
        const ownRun = runOf(file, title);
        if (ownRun === run && !hasReason)
          return [`${file.path} › ${title}: it is switched off. Switch it on, or call skip(condition, reason) in it.`];
        if (ownRun === 'slow' && run === 'quick' && !loads('slow', file))
          return [`${file.path} › ${title}: its mark comes from another module. Name the mark in this file too.`];
        return [];
      });
  });
}

/** For the end of `npm test`. */
export function leftOutLines(files: readonly TestFile[]): string[] {
  const slow = files.filter((file) => loads('slow', file));
  const folders = [...Map.groupBy(slow, ({ path }) => path.split('/')[0])]
    .toSorted(([, some], [, others]) => others.length - some.length)
    .map(([folder, inside]) => `${folder} ${inside.length}`);
  return [
    'Left out, for npm run test:slow:',
    `  the tests marked @slow, @go, @java or @rust, in ${slow.length} files (${folders.join(', ')})`,
    `  ${staticChecks.slow.map(({ name }) => name).join(', ')}`,
  ];
}
