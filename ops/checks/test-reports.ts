/** Reads the counts that `npm test` reports from vitest's and Playwright's JSON. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Skipped } from './test-needs.ts';

export interface Report {
  passed: number;
  failed: number;
  /** From the repository's root. */
  files: string[];
  flaky: Flaky[];
  /** `hasReason`: the test skipped itself, because this machine cannot run it. */
  skipped: (Skipped & { hasReason: boolean })[];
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
  testResults: { name: string; assertionResults: { fullName: string; status: string; duration?: number }[] }[];
}

interface BrowserTest {
  status: string;
  annotations?: { type: string; description?: string }[];
  results: { error?: { message?: string } }[];
}

interface BrowserSuite {
  title?: string;
  suites?: BrowserSuite[];
  specs?: { file: string; title: string; tests: BrowserTest[] }[];
}

/** Reads vitest's JSON report. Counts nothing if the step ended before writing one. */
export function readUnitReport(file: string): Report {
  const { numPassedTests = 0, numFailedTests = 0, testResults = [] } = readJson<UnitReport>(file);
  const skipped = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'skipped' || status === 'todo')
      // Only a test that began has a duration.
      .map(({ fullName, duration }) => ({
        file: relative('.', name),
        title: fullName,
        hasReason: duration !== undefined,
      })),
  );
  const files = testResults.map(({ name }) => relative('.', name));
  return { passed: numPassedTests, failed: numFailedTests, files, flaky: [], skipped };
}

/** Reads Playwright's JSON report. A flaky test counts as passed. */
export function readBrowserReport(file: string): Report {
  const { stats, suites = [] } = readJson<{
    stats: { expected: number; unexpected: number; flaky: number };
    suites: BrowserSuite[];
  }>(file);
  const passed = (stats?.expected ?? 0) + (stats?.flaky ?? 0);
  return {
    passed,
    failed: stats?.unexpected ?? 0,
    files: suites.map(({ title }) => `e2e/${title}`),
    flaky: suites.flatMap(flakyIn),
    skipped: suites.flatMap((suite) => skippedIn(suite)),
  };
}

/** `groups` are the titles of the groups around the suite's tests, each followed by a space. */
const skippedIn = ({ suites = [], specs = [] }: BrowserSuite, groups = ''): Report['skipped'] => [
  ...specs
    .filter(({ tests }) => tests.some(({ status }) => status === 'skipped'))
    .map(({ file, title, tests }) => ({ file: `e2e/${file}`, title: groups + title, hasReason: tests.every(saysWhy) })),
  ...suites.flatMap((group) => skippedIn(group, `${groups}${group.title} `)),
];

const saysWhy = ({ annotations = [] }: BrowserTest): boolean =>
  annotations.some(({ type, description }) => type === 'skip' && description !== undefined);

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
