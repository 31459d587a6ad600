import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'raft-log',
  track: 'consensus',
  sequelOf: 'raft-election',
  title: 'Raft log replication',
  shortTitle: 'Raft log',
  summary: 'Copy a leader’s log to its followers, and never lose a committed entry.',
  limitMinutes: 45,
  stages: ['copying', 'committing', 'bad-network', 'new-leaders', 'earlier-terms'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  steerable: true,
  source: 'Raft, Figure 2, §5.3 and §5.4',
  schedules: 1000,
  concepts: ['replication', 'consensus', 'quorums', 'partitions'],
  required: false,
};
