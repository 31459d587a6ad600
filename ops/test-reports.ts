/** Reads the counts that `npm test` reports from vitest's and Playwright's JSON. */
import { readFileSync } from 'node:fs';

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

interface BrowserSuite {
  suites?: BrowserSuite[];
  specs?: { file: string; title: string; tests: { status: string; results: { error?: { message?: string } }[] }[] }[];
}

/** Reads vitest's JSON report. Counts nothing if the step ended before writing one. */
export function readUnitReport(file: string): Count {
  const { numPassedTests = 0, numFailedTests = 0 } = readJson<{ numPassedTests: number; numFailedTests: number }>(file);
  return { passed: numPassedTests, failed: numFailedTests };
}

/** Reads Playwright's JSON report. A flaky test counts as passed. */
export function readBrowserReport(file: string): Count & { flaky: Flaky[] } {
  const { stats, suites = [] } = readJson<{
    stats: { expected: number; unexpected: number; flaky: number };
    suites: BrowserSuite[];
  }>(file);
  const passed = (stats?.expected ?? 0) + (stats?.flaky ?? 0);
  return { passed, failed: stats?.unexpected ?? 0, flaky: suites.flatMap(flakyIn) };
}

const flakyIn = ({ suites = [], specs = [] }: BrowserSuite): Flaky[] => [
  ...specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'flaky')
      .map(({ results }) => ({ test: `${file} › ${title}`, reason: firstLine(results[0]?.error?.message) })),
  ),
  ...suites.flatMap(flakyIn),
];

// eslint-disable-next-line no-control-regex -- Playwright colours its messages.
const colours = /\u001B\[\d*m/g;
const firstLine = (message = 'no reason given'): string => message.replace(colours, '').split('\n')[0]!;

function readJson<T>(file: string): Partial<T> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as T;
  } catch {
    return {}; // The step's own failure is reported instead.
  }
}
