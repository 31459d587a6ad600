/** Vitest's runner, which skips the tests that belong to another run (../test-runs.ts), and their set-up. */
import { readFileSync } from 'node:fs';
import { type RunnerTestFile, type SerializedConfig, TestRunner } from 'vitest';
import { isFull } from '#contract/testing/depth.ts';
import { titleFilter, wantedRun } from '../test-runs.ts';

/**
 * A process's files share this object. After a `vi.setConfig`, vitest keeps restoring that file's filter, so only the
 * first file sees the pattern from `-t`.
 */
type SharedConfig = SerializedConfig & { askedTitles?: string };

export default class MarksRunner extends TestRunner {
  override onCollectStart(file: RunnerTestFile): void {
    super.onCollectStart(file);
    const config: SharedConfig = this.config;
    config.askedTitles ??= config.testNamePattern?.source ?? '';
    const marks = titleFilter({ path: file.name, text: readFileSync(file.filepath, 'utf8') }, wantedRun(), isFull);
    config.testNamePattern = new RegExp(`${marks.source}.*(?:${config.askedTitles})`, 's');
  }
}
