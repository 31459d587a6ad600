/**
 * The CPU time that a folder kata's suite may use in one job. Only a clock can measure an author's code. The kit's own
 * work runs in the same calls, so it is counted, and each unit is worth far more time than it takes. Format 1 promises
 * these figures, so they may only rise.
 */

/** For one call. */
export const callMs = 1_000;
/**
 * For all calls. Each earns more, and its question's length pays for building the history and the kit's small checks.
 * Released versions gave `firstMs` and 1 ms each to 400 calls or more, about executions of half the length. So each call
 * earns its share of both, in a search of any length.
 */
const earnings = { firstMs: 2_000, perCallMs: 7, perThousandUnitsMs: 0.5 };
/**
 * A failure brings a few times as many calls as a pass. With this much more, a suite that can judge a pass also gets to
 * the end of the shrinking, whose budget is counted, so a slower machine shows the same counterexample.
 */
const afterFailureMs = 15_000;
/**
 * The search for a linearization is free, up to this much time per step. A hostile suite can search in a loop, so
 * there is also a bound for each call, and one for the job, which rises with each call.
 */
const search = { perStepMs: 0.002, callMsMax: 1_500, firstMs: 15_000, perCallMs: 140 };

export const tooSlow =
  `The suite is too slow. For one verdict, its own code may use ${earnings.firstMs / 1_000} s of CPU time, ` +
  `plus ${earnings.perCallMs} ms per call and ${earnings.perThousandUnitsMs} ms per 1,000 characters of history.`;

export class SuiteAllowance {
  /** All CPU time in the suite's calls, whether charged or free. */
  totalMs = 0;
  /** The closest that the suite has come to a limit, which is 1. */
  peakShare = 0;
  #earnedMs = earnings.firstMs;
  #extraMs = 0;
  #chargedMs = 0;
  #searchLeftMs = search.firstMs;

  get isSpent(): boolean {
    return this.#chargedMs > this.#earnedMs + this.#extraMs;
  }

  /** A call begins, whose question has this many UTF-16 units. */
  earn(units: number): void {
    this.#earnedMs += earnings.perCallMs + (earnings.perThousandUnitsMs * units) / 1_000;
    this.#searchLeftMs += search.perCallMs;
  }

  /** The submission has failed. Only the first such call counts. */
  extend(): void {
    this.#extraMs = afterFailureMs;
  }

  /** A call has ended. */
  charge(cpuMs: number, searchSteps: number): void {
    const freeMs = this.#freeMs(cpuMs, searchSteps);
    this.totalMs += cpuMs;
    this.#searchLeftMs -= freeMs;
    this.#chargedMs += cpuMs - freeMs;
    this.peakShare = Math.max(this.peakShare, this.#chargedMs / this.#earnedMs, (cpuMs - freeMs) / callMs);
  }

  /** Whether an interrupted call is still within its limit, and so deserves another try. */
  allowsCall(cpuMs: number, searchSteps: number): boolean {
    const freeMs = this.#freeMs(cpuMs, searchSteps);
    this.totalMs += cpuMs;
    this.#searchLeftMs -= freeMs;
    return cpuMs - freeMs < callMs;
  }

  /** It never exceeds the call's own time, so cheap steps save up nothing for later calls. */
  #freeMs(cpuMs: number, searchSteps: number): number {
    return Math.min(cpuMs, searchSteps * search.perStepMs, search.callMsMax, this.#searchLeftMs);
  }
}
