/** Progress of a long step: a line every ten seconds on standard error, which ops/checks/test-step.ts passes on. */

const pauseMs = 10_000;
const mark = '  … ';

/** Whether to show a line at once. Other output is shown only after a failure. */
export const isProgress = (line: string): boolean => line.startsWith(mark);

/** Prints the result of `line` every ten seconds, until the returned function is called. */
export function tellProgress(line: () => string, say: (line: string) => void): () => void {
  const timer = setInterval(() => say(`${mark}${line()}`), pauseMs);
  return () => clearInterval(timer);
}

/** Counts the tests of one run. */
export class TestProgress {
  #done = 0;
  #failed = 0;
  readonly #stop: () => void;

  /** `total`: undefined while it is not known. */
  constructor(what: string, total: () => number | undefined = () => undefined) {
    const soFar = () => {
      const of = total() === undefined ? '' : ` of ${total()}`;
      return `${this.#done}${of} ${what}${this.#failed > 0 ? `, ${this.#failed} failed` : ''}`;
    };
    this.#stop = tellProgress(soFar, (line) => void process.stderr.write(`${line}\n`));
  }

  count(passed: boolean): void {
    this.#done += 1;
    if (!passed) this.#failed += 1;
  }

  end(): void {
    this.#stop();
  }
}
