import type { Kata } from '#content/kata-definition/kata.ts';

export const kata: Kata = {
  slug: 'outage-postmortem',
  track: 'failures',
  buildsOn: ['raft-election'],
  title: 'Outage postmortem',
  shortTitle: 'Postmortem',
  summary: 'Explain a real outage in textbook terms.',
  limitMinutes: 60,
  languages: [],
  prose: 'analysis',
  source: 'The publishers’ own postmortems',
  schedules: 0,
  concepts: [
    'fallacies',
    'failure-models',
    'timing-models',
    'physical-clocks',
    'failure-detectors',
    'replication',
    'overload',
    'blast-radius',
  ],
  explanation: {
    question: 'What do you look for in an outage to identify what made it possible?',
    reader: 'someone who has been on call but has never read a research paper.',
  },
  required: true,
  requirement: {
    number: 4,
    demand: 'two-analyses',
    title: 'Two postmortems of different incidents',
    sentence: 'Two accepted postmortem analyses, each of a different incident.',
    column: { id: 'postmortems', title: 'Postmortems' },
    plainWords: {
      title: 'Analysing real outages',
      task: 'Read the published reports of two real outages, and explain within a time limit what made each one possible.',
    },
  },
};
