/**
 * Ends a run whose timers last nanoseconds. A run finds the line of every call, so the learner would wait for many
 * seconds before the world called it a flood. A verdict never uses this.
 */

/** This pace is well above the one that a world calls a flood. */
const timersMax = 2_000;
const withinMs = 20;

/** Follows the timers of one life. */
export class Spin {
  #sinceMs = 0;
  #timers = 0;

  /** Hears that a timer fires, and returns a complaint if it is one too many. */
  fired(nowMs: number, delayMs: number): string | undefined {
    if (nowMs - this.#sinceMs > withinMs) {
      this.#sinceMs = nowMs;
      this.#timers = 0;
    }
    if (!(delayMs > 0 && delayMs < withinMs / timersMax) || ++this.#timers < timersMax) return undefined;
    return `A timer keeps firing after only ${Math.round(delayMs * 1e6)} nanoseconds: your code sets timers too often.`;
  }
}
