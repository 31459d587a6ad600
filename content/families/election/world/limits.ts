/** The numbers that both contracts state. Those that end in `PlusMs` are added to the time to live. */
export const limits = {
  /** After a pause, before a leader counts again. */
  graceMs: 20,
  /** A timer takes whole milliseconds, and at least one. */
  timerSlackMs: 1,
  takeOverPlusMs: 3_000,
  handOverMs: 1_500,
  recoverPlusMs: 12_000,
  tidyPlusMs: 3_000,
  stopMs: 10_000,
  stopInTroubleMs: 20_000,
  paceWindowMs: 10_000,
  calmRequestsMax: 40,
  requestsMax: 100,
  /** The longest that an answer or a rejection takes. */
  callMsMax: 8_000,
} as const;
