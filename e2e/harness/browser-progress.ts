/** Playwright's progress, as `npm test` shows it. */
import type { FullConfig, Reporter, Suite, TestCase, TestResult } from '@playwright/test/reporter';
import { TestProgress } from '#ops/build/progress.ts';

export default class BrowserProgress implements Reporter {
  #total: number | undefined;
  readonly #progress = new TestProgress('browser tests', () => this.#total);

  onBegin(_config: FullConfig, suite: Suite): void {
    this.#total = suite.allTests().length;
  }

  onTestEnd(test: TestCase, { status, retry }: TestResult): void {
    const passed = status === test.expectedStatus;
    // A retried test counts once, by its last try.
    if (passed || retry === test.retries) this.#progress.count(passed);
  }

  onEnd(): void {
    this.#progress.end();
  }

  printsToStdio(): boolean {
    return false;
  }
}
