/**
 * The katas that the completion standard and the Fluent distinction cover. Standings are recomputed from records, so a kata added here takes
 * requirement 5 away from everyone who has met it. That is why this list does not follow the catalogue: see docs/adding-a-kata.md.
 */
export const requiredKatas: readonly string[] = [
  'logical-clocks',
  'raft-election',
  'idempotent-payments',
  'outage-postmortem',
];
