/** Finds durations that lack a unit, among the timers of watched lives. */
import type { LocatedRemark } from '#contract/judge/judge-session.ts';

/** As in runtime/dojo_timer_lines.go. */
const hastyNanos = 200_000;
const linesMax = 1_000;
const remarksMax = 3;

/** The timers that one line has set. */
interface Tally {
  all: number;
  hasty: number;
  /** The duration of the first hasty one. */
  nanos?: number;
}

export class HastyTimers {
  readonly #byLine = new Map<number, Tally>();

  note(line: number, nanos: number): void {
    if (line <= 0 || this.#byLine.size >= linesMax) return;
    const tally = this.#byLine.get(line) ?? { all: 0, hasty: 0 };
    this.#byLine.set(line, tally);
    tally.all += 1;
    // A duration of 0 or 1 means "at once".
    if (!(nanos > 1 && nanos < hastyNanos)) return;
    tally.hasty += 1;
    tally.nanos ??= nanos;
  }

  /** A line that sleeps until a deadline sets a short timer now and then, so most must be hasty. */
  remarks(): LocatedRemark[] {
    const lines = [...this.#byLine].filter(([, { all, hasty }]) => hasty > all / 2);
    return lines.slice(0, remarksMax).map(([line, { nanos }]) => ({
      message: `A timer or sleep here lasted only ${nanos} nanoseconds. Multiply its duration by a unit, such as time.Millisecond.`,
      line,
      column: 1,
    }));
  }
}
