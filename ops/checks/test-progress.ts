/** A test runner's count so far. It travels on standard error to test-step.ts, which shows it in a terminal. */

const mark = '  … ';

/** Undefined for any other output. */
export const countIn = (line: string): string | undefined =>
  line.startsWith(mark) ? line.slice(mark.length) : undefined;

/** Counts the tests or files of one run. */
export class TestProgress {
  total = 0;
  #done = 0;
  #failed = 0;

  count(passed: boolean, unit: 'tests' | 'files'): void {
    this.#done += 1;
    if (!passed) this.#failed += 1;
    const failed = this.#failed > 0 ? `, ${this.#failed} failed` : '';
    process.stderr.write(`${mark}${this.#done} of ${this.total} ${unit}${failed}\n`);
  }
}
