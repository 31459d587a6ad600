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
        title: 'drafts.spec.ts',
        specs: [spec('a draft is kept', 'expected')],
        suites: [{ specs: [spec('a draft is merged', 'flaky', '\u001B[31mError: not visible\u001B[39m\nCall log:')] }],
      },
    ],
  });
  expect(readBrowserReport(report)).toEqual({
    passed: 9,
    failed: 1,
    files: ['e2e/drafts.spec.ts'],
    flaky: [{ test: 'drafts.spec.ts › a draft is merged', reason: 'Error: not visible' }],
    skipped: [],
  });
});

test('the report counts unit tests, and counts none if the run ended early', () => {
  const nothing = { passed: 0, failed: 0, files: [], flaky: [], skipped: [] };
  expect(readUnitReport(reportOf({ numPassedTests: 7, numFailedTests: 2 }))).toMatchObject({ passed: 7, failed: 2 });
  expect(readUnitReport(join(folder, 'missing.json'))).toEqual(nothing);
  expect(readBrowserReport(join(folder, 'missing.json'))).toEqual(nothing);
});

test('the report tells a unit test that skipped itself from one that never began', () => {
  const assertionResults = [
    { fullName: 'ran', status: 'passed', duration: 3 },
    { fullName: 'needs a tool', status: 'skipped', duration: 0 },
    { fullName: 'is off', status: 'skipped' },
    { fullName: 'is put off', status: 'todo' },
  ];
  const report = reportOf({ testResults: [{ name: join(process.cwd(), 'a/b.test.ts'), assertionResults }] });
  expect(readUnitReport(report)).toMatchObject({
    files: ['a/b.test.ts'],
    skipped: [
      { file: 'a/b.test.ts', title: 'needs a tool', hasReason: true },
      { file: 'a/b.test.ts', title: 'is off', hasReason: false },
      { file: 'a/b.test.ts', title: 'is put off', hasReason: false },
    ],
  });
});

test('the report names a skipped browser test with its group, and says whether it gave a reason', () => {
  const tests = [{ status: 'skipped', annotations: [{ type: 'skip', description: 'It needs Go.' }] }];
  const specs = [spec('is kept', 'expected'), spec('is off', 'skipped'), { ...spec('is built', 'skipped'), tests }];
  expect(readBrowserReport(reportOf({ suites: [{ suites: [{ title: 'a draft', specs }] }] })).skipped).toEqual([
    { file: 'e2e/drafts.spec.ts', title: 'a draft is off', hasReason: false },
    { file: 'e2e/drafts.spec.ts', title: 'a draft is built', hasReason: true },
  ]);
});
