import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'election-on-etcd',
  variantOf: 'raft-election',
  title: 'Leader election on etcd',
  shortTitle: 'etcd',
  summary: 'Lead while you hold a lease, and step down before it runs out.',
  limitMinutes: 30,
  stages: ['leader', 'hand-over', 'departures', 'outages', 'anything'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'etcd’s API reference: leases, transactions and watches',
  schedules: 833,
  concepts: ['timing-models', 'failure-detectors', 'leader-election', 'partitions'],
  required: false,
  formerStarters: ['4deb94f7ae672829', 'da948bd1f72b919c'],
};
