/** Counts every event that a program causes, in the executions that shrink a counterexample too. */
import type { Program } from '#contract/judge/judge-session.ts';

export interface Meter {
  /** Another execution begins. */
  begin(): void;
  /** Counts an event, and returns whether the execution may go on. */
  count(): boolean;
  /** Counts an event or a message that the judge copies into a trace. That takes seconds after a flood. */
  countTraced(): void;
  readonly records: Program['records'];
}

/** The sandbox hears of this many events at a time. */
export const eventsPerReport = 1_000;
/** About what a kata records of an event. At any kata's ceiling on events, that stays within the budget for records. */
export const eventBytes = 400;

export function meterOf(program: Pick<Program, 'earn' | 'records'>, executionCeiling: number): Meter {
  let unreported = 0;
  let inExecution = 0;
  let traced = 0;
  return {
    begin: () => void (inExecution = 0),
    count() {
      inExecution++;
      if (++unreported === eventsPerReport) {
        program.earn?.(unreported);
        program.records?.note(inExecution * eventBytes);
        unreported = 0;
      }
      return inExecution <= executionCeiling;
    },
    countTraced() {
      if (++traced % eventsPerReport === 0) program.earn?.(eventsPerReport);
    },
    records: program.records,
  };
}
