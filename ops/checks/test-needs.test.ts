import { expect, onTestFinished, test, vi } from 'vitest';
import { needsOf, skippedLines, whyMissing } from './test-needs.ts';

test('a tag counts only as a whole word of a test’s title', () => {
  expect(needsOf('in Go @go > passes @full')).toEqual(['go']);
  expect(needsOf('mails ada@go.example and @gopher')).toEqual([]);
});

test('a tool is missing if PATH lacks it, or if TEST_WITHOUT names it', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', '').stubEnv('TEST_WITHOUT', 'go');
  expect(await whyMissing('java', console.log)).toMatch(/^found no JDK/);
  expect(await whyMissing('go', console.log)).toBe('TEST_WITHOUT names it.');
});

test('the test summary names the tests that a missing tool skipped, and why', () => {
  const skipped = [
    { file: '', title: 'gofmt and go vet @go' },
    { file: 'a.test.ts', title: 'in Go @go passes' },
    { file: 'a.test.ts', title: 'in Go @go fails' },
    { file: 'a.test.ts', title: 'needs a server' },
    { file: 'e2e/b.spec.ts', title: 'a learner passes @go' },
  ];
  expect(skippedLines('go', 'found no Go.', skipped)).toEqual([
    'These did not run, because they need Go:',
    '  gofmt and go vet',
    '  a.test.ts: 2 tests marked @go',
    '  e2e/b.spec.ts: a learner passes',
    'Why: found no Go.',
  ]);
  expect(skippedLines('java', 'found no JDK.', skipped)).toEqual([]);
});
