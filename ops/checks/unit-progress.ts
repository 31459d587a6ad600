/** Vitest's progress, as `npm test` shows it. */
import type { Reporter, TestModule, TestSpecification } from 'vitest/node';
import { TestProgress } from './test-progress.ts';

export default class UnitProgress implements Reporter {
  readonly #progress = new TestProgress();

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#progress.total = files.length;
  }

  onTestModuleEnd(file: TestModule): void {
    this.#progress.count(file.ok(), 'files');
  }
}
