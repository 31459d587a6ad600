import type { Breach } from './breach.ts';
import type { Telling } from './words.ts';

/** What each kata writes for itself. */
export interface KataTelling extends Telling {
  /** For the event that breaks the rule; null where its usual words say it. */
  breach(rule: string, index: number): Breach | null;
  /** Clauses that follow an event's outcome, by its index: what the picture draws and no event says. */
  remarks?: ReadonlyMap<number, readonly string[]>;
}
