import type { Kata } from '../../kata.ts';

export const kata: Kata = {
  slug: 'outage-postmortem',
  title: 'Outage postmortem',
  summary: 'Explain a real outage in textbook terms.',
  limitMinutes: 60,
  languages: [],
  prose: 'analysis',
  status: 'open',
  source: 'The publishers’ own postmortems',
  schedules: 0,
};
