import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readBrowserReport, readUnitReport } from './test-reports.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-reports-'));
afterAll(() => rmSync(folder, { recursive: true }));
const reportOf = (content: object) => {
  const file = join(folder, 'report.json');
  writeFileSync(file, JSON.stringify(content));
  return file;
};

const spec = (title: string, status: string, ...messages: string[]) => ({
  file: 'drafts.spec.ts',
  title,
  tests: [{ status, results: [...messages.map((message) => ({ error: { message } })), {}] }],
});

test('the report counts a browser test that passes on retry, and says why it first failed', () => {
  const report = reportOf({
    stats: { expected: 8, unexpected: 1, flaky: 1 },
    suites: [
      {
        specs: [spec('a draft is kept', 'expected')],
        suites: [{ specs: [spec('a draft is merged', 'flaky', '\u001B[31mError: not visible\u001B[39m\nCall log:')] }],
      },
    ],
  });
  expect(readBrowserReport(report)).toEqual({
    passed: 9,
    failed: 1,
    flaky: [{ test: 'drafts.spec.ts › a draft is merged', reason: 'Error: not visible' }],
    skipped: [],
  });
});

test('the report counts unit tests, and counts none if the run ended early', () => {
  expect(readUnitReport(reportOf({ numPassedTests: 7, numFailedTests: 2 }))).toEqual({
    passed: 7,
    failed: 2,
    skipped: [],
  });
  expect(readUnitReport(join(folder, 'missing.json'))).toEqual({ passed: 0, failed: 0, skipped: [] });
  expect(readBrowserReport(join(folder, 'missing.json'))).toEqual({ passed: 0, failed: 0, flaky: [], skipped: [] });
});

test('a skipped test is named with its file and its group', () => {
  const assertionResults = ['passed', 'skipped'].map((status) => ({ fullName: `in Go @go is ${status}`, status }));
  const unit = reportOf({ testResults: [{ name: join(process.cwd(), 'a/b.test.ts'), assertionResults }] });
  expect(readUnitReport(unit).skipped).toEqual([{ file: 'a/b.test.ts', title: 'in Go @go is skipped' }]);
  const group = { title: 'in Go @go', specs: [spec('is kept', 'expected'), spec('is merged', 'skipped')] };
  expect(readBrowserReport(reportOf({ suites: [{ suites: [group] }] })).skipped).toEqual([
    { file: 'e2e/drafts.spec.ts', title: 'in Go @go is merged' },
  ]);
});
