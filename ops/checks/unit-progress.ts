/** Vitest's progress, as `npm test` shows it. */
import type { Reporter, TestCase } from 'vitest/node';
import { TestProgress } from '../build/progress.ts';

export default class UnitProgress implements Reporter {
  readonly #progress = new TestProgress('unit and content tests');

  onTestCaseResult(test: TestCase): void {
    this.#progress.count(test.result().state !== 'failed');
  }

  onTestRunEnd(): void {
    this.#progress.end();
  }
}
