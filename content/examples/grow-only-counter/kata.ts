import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'grow-only-counter',
  title: 'Grow-only counter',
  shortTitle: 'Counter',
  summary: 'Count across replicas when messages are late, lost or duplicated.',
  limitMinutes: 10,
  languages: ['typescript', 'javascript'],
  status: 'coming',
  source: 'Shapiro, Preguiça, Baquero and Zawirski 2011',
  schedules: 200,
  concepts: ['replication', 'idempotency'],
  explanation: {
    question: 'Why do the replicas agree on the count, even if messages are late or duplicated?',
    reader: 'a programmer who has only ever counted in one database.',
  },
  required: false,
  requirement: {
    number: 6,
    demand: 'pass',
    title: 'A counter that counts nothing twice',
    sentence: 'Grow-only counter passed once.',
    column: { id: 'counter', title: 'Counter' },
    plainWords: {
      title: 'Counting on several computers at once',
      task: 'Within a time limit, write a counter that stays correct when messages are late, lost or repeated.',
    },
  },
};
