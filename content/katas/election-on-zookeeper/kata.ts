import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'election-on-zookeeper',
  variantOf: 'raft-election',
  title: 'Leader election on ZooKeeper',
  shortTitle: 'ZooKeeper',
  summary: 'Queue up to lead, and step down before you lose your place.',
  limitMinutes: 30,
  stages: ['leader', 'hand-over', 'departures', 'outages', 'anything'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'ZooKeeper’s programmer’s guide and its election recipe',
  schedules: 739,
  concepts: ['timing-models', 'failure-detectors', 'leader-election', 'partitions'],
  required: false,
  formerStarters: ['fa61c9c2695bc67c', '9fe6957b34e37f65', 'f9019f8b9ea10e8d'],
};
