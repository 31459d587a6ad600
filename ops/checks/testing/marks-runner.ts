/** Vitest's runner, which skips the tests that belong to another run (../test-runs.ts), and their set-up. */
import { readFileSync } from 'node:fs';
import { type RunnerTestFile, TestRunner } from 'vitest';
import { isFull } from '#contract/testing/depth.ts';
import { titleFilter, wantedRun } from '../test-runs.ts';

export default class MarksRunner extends TestRunner {
  /** From `-t`. */
  readonly #asked = this.config.testNamePattern;

  override onCollectStart(file: RunnerTestFile): void {
    super.onCollectStart(file);
    const marks = titleFilter({ path: file.name, text: readFileSync(file.filepath, 'utf8') }, wantedRun(), isFull);
    this.config.testNamePattern = new RegExp(`${marks.source}.*(?:${this.#asked?.source ?? ''})`, 's');
  }

  override onAfterRunFiles(files: RunnerTestFile[]): void {
    super.onAfterRunFiles(files);
    // The next file's runner gets the same object.
    this.config.testNamePattern = this.#asked;
  }
}
