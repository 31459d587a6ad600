/** The words for a verdict whose execution outgrew the budget for the judge's records. `limit` is in KiB. */
export const explainRecords = (limit: number): string =>
  `The judge has ${limit / 1_024} MiB for an execution’s events, its timers and the messages that may still arrive. ` +
  'Your nodes needed more. Send fewer or shorter messages, such as only the entries that a peer lacks, ' +
  'or set fewer timers.';
