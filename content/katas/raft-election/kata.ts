import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'raft-election',
  track: 'consensus',
  title: 'Raft leader election',
  shortTitle: 'Raft',
  summary: 'Make servers agree on who is in charge, despite crashes and lost messages.',
  limitMinutes: 60,
  stages: ['calm-election', 'crashed-leader', 'bad-network', 'restarts', 'logs'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'Raft, Figure 2 and §5.2',
  schedules: 400,
  steerable: true,
  concepts: [
    'failure-models',
    'timing-models',
    'failure-detectors',
    'consensus',
    'leader-election',
    'quorums',
    'partitions',
  ],
  explanation: {
    question: 'Why can a term never have two leaders, despite crashes, partitions and duplicated messages?',
    reader: 'a programmer who has never heard of Raft.',
  },
  required: true,
  requirement: {
    number: 2,
    demand: 'pass',
    title: 'Raft election without two leaders in a term',
    sentence: 'Raft leader election passed once: no execution had two leaders in one term.',
    column: { id: 'raft', title: 'Raft' },
    plainWords: {
      title: 'Electing one leader despite failures',
      task: 'Write the leader election of the Raft protocol within a time limit. Servers crash and the network loses, delays and repeats messages, yet two leaders must never win the same election.',
    },
  },
  distinctions: [
    {
      rule: 'partition-majority-elects',
      title: 'Raft’s 2–3 partition',
      text: 'When the cluster splits 2–3, the three-node side elects a leader.',
    },
  ],
  formerStarters: ['8ff9271730b8f3c3', '622c0fe309c2dc8c', '2053173068b93f67', 'c1dcb25079febeb8'],
};
