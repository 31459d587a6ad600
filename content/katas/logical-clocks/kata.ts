import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'logical-clocks',
  track: 'time',
  title: 'Lamport and vector clocks',
  shortTitle: 'Clocks',
  summary: 'Work out what caused what, on computers whose clocks disagree.',
  limitMinutes: 20,
  stages: ['process', 'simulate', 'concurrent-pairs', 'verify'],
  languages: ['typescript', 'javascript', 'python', 'go'],
  source: 'Lamport 1978; Fidge 1988; Mattern 1988',
  schedules: 400,
  fromMemory: { part: 'process', asks: 'only the first stage, `Process`' },
  concepts: ['happens-before', 'vector-clocks'],
  explanation: {
    question: 'How can counters order events by cause, without knowing the time of day?',
    reader: 'a programmer who has never heard of Lamport.',
  },
  required: true,
  requirement: {
    number: 1,
    demand: 'two-passes-one-from-memory',
    title: 'Logical clocks twice, once from memory',
    sentence: 'Logical clocks passed in two attempts, at least one of them from memory.',
    column: { id: 'clocks', title: 'Clocks' },
    plainWords: {
      title: 'Ordering events without a shared clock',
      task: 'Write Lamport and vector clocks, which tell a system of several computers which events could have caused which. Do it twice within a time limit, and once write the clock rules from memory: no instructions, no earlier work and no pasting.',
    },
  },
  formerStarters: [
    '41f0ec2d6d703584',
    '405ab0ea0c0958e3',
    'cc875acf7ad90805',
    'd47546428ee9405f',
    '805bbb71c309b601',
    'df0050431f1cb66c',
    '2492d6c3d76e86d5',
    'b23fc9b14a621f80',
    '3b95bfabf4a684f1',
  ],
};
