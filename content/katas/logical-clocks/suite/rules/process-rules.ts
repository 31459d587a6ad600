/** The rules of the first stage, `Process`. It is also all that an attempt from memory asks for. */
import * as clock from './clocks.ts';
import * as process from './process.ts';

/** Worst first. */
export const processRules = [
  process.clocksStartAtZero,
  process.stampsWellFormed,
  process.messageNamesBothEnds,
  process.stampsNeverChange,
  process.messageLeftAsReceived,
  process.stampIsClockAfterEvent,

  clock.onlyOwnEntryMoves,
  clock.ownEntryCountsEvents,
  clock.mergeTakesMaximum,
  clock.lamportAdvancesByOne,
  clock.lamportExceedsBoth,
  clock.vectorOrderIsCausality,
];
