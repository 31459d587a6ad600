type Log = (line: string) => void;

export interface ProgressStep {
  /** A terminal shows it beside the name, as in "312 tests". */
  detail(text: string): void;
  /** The time so far, as in "3.2 s". */
  time(): string;
  /** Logs `line`. Without one, it says how long the step took, unless a log has its line already. */
  end(line?: string): void;
  /** Ends the step without a word, as after a failure. */
  drop(): void;
}

/** `name` is as in "Building the site". With `announces: false`, a log gets the step's line at its end instead. */
export function beginStep(name: string, log: Log, options?: { announces?: boolean }): ProgressStep;

/** Shows a step while `work` runs, and drops it if `work` throws. */
export function withStep<Result>(
  name: string,
  log: Log,
  work: (step: ProgressStep) => Promise<Result>,
): Promise<Result>;
