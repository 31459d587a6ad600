/** How much a session plays. These are counts, so they are the same on every machine and in every language. */

/** A program that breaks no rule plays every directed schedule and this many seeded ones. */
export const seededMin = 200;

/** It then plays on until it has had this many events in all. Only one that ticks or polls gets that far. */
export const eventBudget = 250_000;

/** What a pass may spend. An execution costs its events, plus `perExecution`. */
export interface Budget {
  events: number;
  perExecution: number;
}

/** The most events in the schedules that every program plays, unless a suite sets its own. A prompt must state it. */
export const usualCeiling = 2_000_000;

/** The most events in one execution. It ends timers that multiply before they fill the memory. */
export const executionCeilingOf = (ceiling: number): number => ceiling / 10;
