/** How many levels of Break it each kata has. Unlike the levels, this is public. */
export const levelCounts: Readonly<Record<string, number>> = {
  'raft-election': 8,
  'idempotent-payments': 6,
  'raft-log': 3,
};
