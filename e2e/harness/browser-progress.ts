/** Playwright's progress, as `npm test` shows it. */
import type { FullConfig, Reporter, Suite, TestCase, TestResult } from '@playwright/test/reporter';
import { TestProgress } from '#ops/checks/test-progress.ts';

export default class BrowserProgress implements Reporter {
  readonly #progress = new TestProgress();

  onBegin(_config: FullConfig, suite: Suite): void {
    this.#progress.total = suite.allTests().length;
  }

  onTestEnd(test: TestCase, { status, retry }: TestResult): void {
    const passed = status === test.expectedStatus;
    // A retried test counts once, by its last try.
    if (passed || retry === test.retries) this.#progress.count(passed, 'tests');
  }

  printsToStdio(): boolean {
    return false;
  }
}
