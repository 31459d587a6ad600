/** Reads the counts that `npm test` reports from vitest's and Playwright's JSON. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Skipped } from './test-needs.ts';

export interface Count {
  passed: number;
  failed: number;
}

/** A test that failed and passed at its second try. */
export interface Flaky {
  test: string;
  /** Why its first try failed, in one line. */
  reason: string;
}

interface UnitReport {
  numPassedTests: number;
  numFailedTests: number;
  testResults: { name: string; assertionResults: { fullName: string; status: string }[] }[];
}

interface BrowserSuite {
  title?: string;
  suites?: BrowserSuite[];
  specs?: { file: string; title: string; tests: { status: string; results: { error?: { message?: string } }[] }[] }[];
}

/** Reads vitest's JSON report. Counts nothing if the step ended before writing one. */
export function readUnitReport(file: string): Count & { skipped: Skipped[] } {
  const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = readJson<UnitReport>(file);
  const skipped = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'skipped')
      .map(({ fullName }) => ({ file: relative('.', name), title: fullName })),
  );
  return { passed: numPassedTests, failed: numFailedTests, skipped };
}

/** Reads Playwright's JSON report. A flaky test counts as passed. */
export function readBrowserReport(file: string): Count & { flaky: Flaky[]; skipped: Skipped[] } {
  const { stats, suites = [] } = readJson<{
    stats: { expected: number; unexpected: number; flaky: number };
    suites: BrowserSuite[];
  }>(file);
  const passed = (stats?.expected ?? 0) + (stats?.flaky ?? 0);
  return {
    passed,
    failed: stats?.unexpected ?? 0,
    flaky: suites.flatMap(flakyIn),
    skipped: suites.flatMap((suite) => skippedIn(suite)),
  };
}

/** `groups` are the titles of the groups around the suite's tests, each followed by a space. */
const skippedIn = ({ suites = [], specs = [] }: BrowserSuite, groups = ''): Skipped[] => [
  ...specs
    .filter(({ tests }) => tests.some(({ status }) => status === 'skipped'))
    .map(({ file, title }) => ({ file: `e2e/${file}`, title: groups + title })),
  ...suites.flatMap((group) => skippedIn(group, `${groups}${group.title} `)),
];

const flakyIn = ({ suites = [], specs = [] }: BrowserSuite): Flaky[] => [
  ...specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'flaky')
      .map(({ results }) => ({ test: `${file} › ${title}`, reason: firstLine(results[0]?.error?.message) })),
  ),
  ...suites.flatMap(flakyIn),
];

const firstLine = (message = 'no reason given'): string => stripVTControlCharacters(message).split('\n')[0]!;

function readJson<T>(file: string): Partial<T> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as T;
  } catch {
    return {}; // The step's own failure is reported instead.
  }
}
