/** The map's tracks, in its order. A kata's description names one, and records store their ids. */
export const trackIds = ['time', 'failures', 'replication', 'consensus', 'transactions'] as const;
export type TrackId = (typeof trackIds)[number];

export const trackTitles: Readonly<Record<TrackId, string>> = {
  time: 'Time and order',
  failures: 'Failures',
  replication: 'Replication',
  consensus: 'Consensus',
  transactions: 'Transactions',
};
