/** The words for a verdict whose execution outgrew the budget for the judge's records. `limit` is in KiB. */
export const explainRecords = (limit: number): string =>
  `The judge keeps each message while it may still arrive, and has ${limit / 1_024} MiB for that in one execution. ` +
  'Your nodes sent more. Send fewer or shorter messages, such as only the entries that a peer lacks.';
